about: A saved index has all words under the first property.
file: node/graph/snapshot.go
find: "uint32(word), props[m.prop], m.n"
replace: "uint32(word), 0, m.n"
scenario: reopened
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
