about: A new kind is given out as one that every kernel knows.
file: node/internal/kinds/kinds.go
find: |2-
  	"add_reaction":    {Schema: 2, Sealable: true, Readers: CurrentMembers},
  	"remove_reaction": {Schema: 2, Sealable: true, Readers: CurrentMembers},
replace: |2-
  	"add_reaction":    {Schema: 1, Sealable: true, Readers: CurrentMembers},
  	"remove_reaction": {Schema: 1, Sealable: true, Readers: CurrentMembers},
scenario: mixed-kernels
nodes: 30
caught_by: convergence
silent: [compute, durability, delivery]
