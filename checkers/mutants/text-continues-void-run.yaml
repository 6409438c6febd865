about: What is typed behind the newest run is merged with it although that run is void.
file: node/crdt/integrate.go
find: |-
  right == y.right && y.hidden() == 0
replace: |-
  right == y.right && y.deletions == 0
scenario: co-authors
nodes: 24
seeds: 10
caught_by: convergence
silent: [policy, compute, delivery]
