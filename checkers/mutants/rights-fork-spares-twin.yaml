about: The first of two operations that fork a chain keeps its effect.
file: node/rights/effect.go
find: |-
  c.line[c.fork-1:]
replace: |-
  c.line[c.fork:]
scenario: equivocators
nodes: 30
opens_to: equivocator
caught_by: policy
silent: [compute, durability, delivery]
