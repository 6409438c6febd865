about: Characters that a void operation inserted stay visible.
file: node/crdt/order.go
find: |-
  uint32(r.flags&(isVoid|isExcluded))
replace: |-
  uint32(r.flags&isExcluded)
scenario: revoked
caught_by: convergence
silent: [policy, compute, delivery, durability]
