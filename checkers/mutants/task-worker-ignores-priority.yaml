about: A worker runs its queue in the order of arrival.
file: node/internal/tasks/assignment.go
find: 'ts.queue[i-1].priority < a.priority'
replace: 'false'
scenario: checkers/mutants/scenarios/task-backlog.yaml
caught_by: compute
property: compute/task-priority-order
silent: [convergence, policy]
