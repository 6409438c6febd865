about: Waiting tasks keep their order when the critical path moves.
file: node/internal/tasks/dispatch.go
find: "\tts.updateOrder()\n"
replace: ""
scenario: critical-path-first
caught_by: compute
property: compute/task-critical-first
silent: [convergence, policy]
