about: A download asks for one window of chunks, and never for more.
file: node/internal/tasks/transfer.go
find: "min(d.size, arrived+window)"
replace: "min(d.size, window)"
scenario: large-inputs
caught_by: compute
property: compute/task-download-completes
silent: [policy, agreement, durability]
