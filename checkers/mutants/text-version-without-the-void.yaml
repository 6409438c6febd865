about: A text as it was at a version is read without what operations deleted whose authors had no right to.
file: node/crdt/text_edit.go
find: |-
  if o.void {
  		return
  	}
  	all := t.operation(i).Mutations
replace: "all := t.operation(i).Mutations"
scenario: late-twins
nodes: 24
seeds: 20
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute, delivery, durability]
