about: A new kind is given out as one that every kernel knows.
file: node/internal/kinds/kinds.go
find: |2-
  	"add_reaction":    {Schema: 2, Sealable: true},
  	"remove_reaction": {Schema: 2, Sealable: true},
replace: |2-
  	"add_reaction":    {Schema: 1, Sealable: true},
  	"remove_reaction": {Schema: 1, Sealable: true},
scenario: mixed-kernels
nodes: 30
caught_by: convergence
silent: [compute, durability, delivery]
