about: A channel lists its messages in logical order, so one from an offline device is buried.
file: node/app/chat/view.go
find: it.time = cv.graph.Time(v.Created)
replace: it.time = 0
scenario: scenarios/testdata/later-wins/offline-message.yaml
seeds: 1
caught_by: convergence
property: convergence/later-wins
says: showed message
silent: [policy, delivery, durability]
