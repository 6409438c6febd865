about: A requester gives out its waiting tasks by age alone.
file: node/internal/tasks/priority.go
find: 'cmp.Compare(b.priority, a.priority), '
replace: ''
scenario: checkers/mutants/scenarios/task-backlog.yaml
caught_by: compute
property: compute/task-priority-order
silent: [convergence, policy]
