about: A worker answers a graph task with all its keys, and so shows a newcomer the earlier messages.
file: node/internal/graphtask/sealed.go
find: "!box.Scope.IsZero() || !slices.Contains(epochs, box.Epoch)"
replace: "!box.Scope.IsZero() || len(epochs) == 0 && !slices.Contains(epochs, box.Epoch)"
scenario: sealed-graph-tasks
caught_by: confidentiality
property: confidentiality/shown-to-key-holders
silent: [policy, agreement, durability]
