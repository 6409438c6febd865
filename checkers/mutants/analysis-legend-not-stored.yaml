about: After a restart, an analysis no longer answers in elements.
file: node/internal/tasks/store.go
find: "rec.Spec.Legend = rec.Legend"
replace: "rec.Spec.Legend = nil"
scenario: graph-analyses
caught_by: compute
property: compute/analysis-answer
silent: [convergence, policy]
