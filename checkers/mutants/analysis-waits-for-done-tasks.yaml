about: A task is said to wait for one that is done.
file: node/internal/apps/goals/analyses.go
find: "range p.open(p.Needs[i])"
replace: "range p.Needs[i]"
scenario: scenarios/examples/analyses.yaml
caught_by: compute
property: compute/analysis-answer
silent: [convergence, policy]
