about: A compute task may be for an element that is no task of Goals.
file: node/internal/apps/goals/critical.go
find: "return s.TypeOf(e) == taskType"
replace: "return s.TypeOf(e) != \"\""
scenario: scenarios/examples/analyses.yaml
caught_by: compute
property: compute/task-named-elements
silent: [convergence, policy]
