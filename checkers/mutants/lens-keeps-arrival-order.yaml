about: A lens sees the writes in their order of arrival.
file: node/graph/lens.go
find: "at, _ := slices.BinarySearchFunc(r.writes, x, lens.Write.Compare)"
replace: "at := len(r.writes)"
scenario: contested-edits
nodes: 16
caught_by: convergence
property: convergence/migrated-text
silent: [agreement, no-framing, delivery]
