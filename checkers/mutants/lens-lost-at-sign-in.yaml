about: A sealed graph that is rebuilt after a sign-in has no lenses.
file: node/graph/graph.go
find: "g.ReadThrough(lenses, order)"
replace: "g.ReadThrough(lenses[:0], order)"
scenario: sealed-edits
nodes: 16
caught_by: convergence
property: convergence/migrated-text
silent: [agreement, no-framing, delivery]
