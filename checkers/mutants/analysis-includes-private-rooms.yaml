about: Workers get the shape of what was written in private rooms.
file: node/internal/analysis/graph.go
find: "case !v.Created.Scope.IsZero():"
replace: "case false:"
scenario: graph-analyses
caught_by: compute
property: compute/analysis-input
silent: [convergence, policy]
