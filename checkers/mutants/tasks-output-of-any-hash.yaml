about: Downloaded bytes are not compared with the hash that names them.
file: node/internal/tasks/transfer.go
find: "ts.hashOf(d.data) == d.hash"
replace: "d.hash != hash{}"
scenario: bisection
opens_to: staller
caught_by: compute
property: compute/task-signed-support
silent: [policy, convergence, delivery, durability]
