about: A requester probes a worker with the same known answer again and again.
file: node/internal/tasks/spot_check.go
find: "\tk.seenBy[o] = true\n"
replace: ''
scenario: spot-checks
caught_by: compute
property: compute/task-fresh-probe
silent: [convergence, policy]
