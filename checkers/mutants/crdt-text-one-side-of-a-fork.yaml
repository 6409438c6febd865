about: A version that holds one side of a fork is taken to hold what the same author wrote before on the other side.
file: node/crdt/text_edit.go
find: |-
  			} else if !c.forked {
replace: |-
  			} else {
scenario: late-twins
nodes: 60
seeds: 20
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute, delivery, durability]
