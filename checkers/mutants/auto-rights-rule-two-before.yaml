# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: node/rights/admission.go
find: |-
  n.rightsOp, n.set, s.known = i+1, s.sets.add(h, i), s.sets.add(s.known, i)
replace: |-
  n.rightsOp, n.set, s.known = i-1, s.sets.add(h, i), s.sets.add(s.known, i)
about: An operation is linked to the rights operation two before its own.
scenario: calm-day
nodes: 12
caught_by: panic
silent: [policy, compute]
