about: The index of a subscribed channel keeps a message in its place when a checkpoint lowers its time.
file: node/internal/apps/chat/index.go
find: old.position == now.position && old.place == now.place &&
replace: old.place == now.place &&
scenario: scenarios/testdata/later-wins/fast-clock.yaml
seeds: 1
caught_by: convergence
property: convergence/later-wins
says: showed message
silent: [policy, delivery, durability]
