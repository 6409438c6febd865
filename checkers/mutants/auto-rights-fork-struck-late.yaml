# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: node/rights/effect.go
find: |-
  for _, j := range c.line[c.fork-1:] {
replace: |-
  for _, j := range c.line[c.fork+1:] {
about: In a forked chain, two operations that should be void keep their effect.
scenario: equivocators
nodes: 30
caught_by: panic
silent: [policy, compute]
