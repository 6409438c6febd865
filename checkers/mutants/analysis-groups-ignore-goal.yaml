about: The groups of one goal list the tasks of all.
file: node/internal/apps/goals/analyses.go
find: "p.open(p.selected(a))"
replace: "p.open(p.all)"
scenario: graph-analyses
caught_by: compute
property: compute/analysis-answer
silent: [convergence, policy]
