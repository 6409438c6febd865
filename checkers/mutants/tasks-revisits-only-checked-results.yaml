about: A convicted worker's unchecked results keep standing.
file: node/internal/tasks/evidence.go
find: "if t.space == s && slices.Contains(t.Workers, o.identity) {"
replace: "if t.space == s && t.Checked == byPeers && slices.Contains(t.Workers, o.identity) {"
scenario: rare-cheats
caught_by: compute
property: compute/task-results-revisited
silent: [policy, convergence, delivery, durability]
