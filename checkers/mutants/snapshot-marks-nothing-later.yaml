about: A loaded text takes no operation that came after its snapshot.
file: node/graph/snapshot.go
find: "\tg.loaded = nil\n"
replace: ""
scenario: reopened
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
