about: The epoch that follows a node's own revoke is also shared with the removed members.
file: node/rights/key_rotation.go
find: |-
  delete(roles, who)
replace: |-
  roles[who] = op.Guest
scenario: evictions
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
