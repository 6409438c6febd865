about: Who opens a second window of a channel is not shown in the first what came just before.
file: node/app/chat/view.go
find: "found.publish(out)"
replace: "found.update()"
scenario: households
nodes: 60
caught_by: convergence
silent: [policy, compute, delivery, durability]
