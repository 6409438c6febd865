about: Hub's priorities are ordered by rank alone.
file: node/internal/analysis/result.go
find: "cmp.Or(cmp.Compare(b.Score, a.Score), cmp.Compare(b.Rank, a.Rank))"
replace: "cmp.Compare(b.Rank, a.Rank)"
scenario: graph-analyses
caught_by: compute
property: compute/analysis-answer
silent: [convergence, policy]
