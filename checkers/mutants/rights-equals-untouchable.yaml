about: Nobody may change the rights of the highest role that it manages, such as an owner those of an admin.
file: node/rights/admission.go
find: |-
  if s.roleAt(x, past) > most {
replace: |-
  if s.roleAt(x, past) >= most {
scenario: roles-change
nodes: 20
caught_by: policy
silent: [convergence, compute, delivery, durability]
