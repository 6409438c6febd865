about: A graph task reads through the lenses of its worker's schema, not of its requester's.
file: node/internal/graphtask/past.go
find: "w.cfg.Router.Lenses(schema)"
replace: "w.cfg.Router.Lenses(w.cfg.Schema)"
scenario: contested-edits
nodes: 16
caught_by: compute
property: compute/task-graph-answer
silent: [agreement, no-framing, delivery]
