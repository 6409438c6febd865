about: A view across spaces is computed without lenses.
file: node/internal/api/remoteapi/across.go
find: "g.ReadThrough(h.Lenses(),"
replace: "g.ReadThrough(nil,"
scenario: contested-edits
nodes: 16
caught_by: availability
property: availability/correct-queries
silent: [convergence, agreement, no-framing, delivery]
