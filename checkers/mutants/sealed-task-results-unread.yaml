about: The requester of a public task in a sealed space does not decrypt the results, so the task never settles.
file: node/compute/task.go
find: "e := t.space.entry(r);"
replace: "e := t.space.log.Entries[r];"
scenario: sealed-tasks
caught_by: compute
property: compute/quorum-accepted
silent: [policy, agreement, durability]
