about: A merged text is not computed again when one of its edits is invalidated.
file: node/graph/lens.go
find: "r.writes, r.shown = slices.Delete(r.writes, at, at+1), nil"
replace: "r.writes = slices.Delete(r.writes, at, at+1)"
scenario: contested-edits
nodes: 20
caught_by: convergence
property: convergence/migrated-text
silent: [agreement, no-framing, delivery]
