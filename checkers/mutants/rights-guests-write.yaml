about: Guests may write.
file: node/rights/admission.go
find: |-
  return has(Member)
replace: |-
  return has(Guest)
scenario: trespassers
nodes: 30
caught_by: policy
silent: [compute, durability]
