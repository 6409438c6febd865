about: An operation that arrives after a concurrent revoke of its author takes effect.
file: node/rights/effect.go
find: |-
  s.rightsOps[r].at < i && !past.has(r)
replace: |-
  s.rightsOps[r].at > i && !past.has(r)
scenario: roles-change
nodes: 30
caught_by: policy
silent: [compute, delivery, durability]
