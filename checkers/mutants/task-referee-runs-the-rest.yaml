about: The referee of a bisection computes all steps from the disputed one on.
file: node/internal/tasks/dispatch.go
find: 'd.state, 0), d.state'
replace: 'd.state, t.job.Steps-d.step+1), d.state'
scenario: bisection
caught_by: compute
property: compute/task-referee-one-step
silent: [convergence, policy]
