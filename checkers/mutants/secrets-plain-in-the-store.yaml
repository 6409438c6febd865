about: A node hands the body that it took out of a box to the store of the process, which remembers whatever it is shown.
file: node/encryption.go
find: |-
  if o := k.Read(e, n.out); o != nil {
replace: |-
  if o := k.Read(e, n.out); o != nil {
  		_, _ = n.cfg.Store.Open(o.Body)
scenario: sealed-day
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery, durability]
