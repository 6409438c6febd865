about: In a sealed space, a member who cannot read the whole graph may work on its analysis.
file: node/internal/tasks/task.go
find: "if local || request == 0 || spec.Legend != nil {"
replace: "if local || request == 0 {"
scenario: scenarios/examples/analyses.yaml
caught_by: compute
property: compute/analysis-input
silent: [convergence, policy]
