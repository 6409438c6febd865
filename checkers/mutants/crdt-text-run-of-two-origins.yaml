about: What is typed on joins the run before it though something else stands behind that, so that texts depend on the order of arrival.
file: node/crdt/integrate.go
find: |-
  x.start == left+1 && right == y.right && y
replace: |-
  x.start == left+1 && y
scenario: drafting
nodes: 60
seeds: 60
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute, durability]
