about: A loaded index has the words of an element backwards.
file: node/graph/snapshot.go
find: "cmp.Compare(a.text, b.text)"
replace: "cmp.Compare(b.text, a.text)"
scenario: reopened
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
