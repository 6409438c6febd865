about: A search against the relations follows them instead.
file: node/internal/analysis/question.go
find: "return q.To, q.From"
replace: "return q.From, q.To"
scenario: graph-analyses
caught_by: compute
property: compute/analysis-answer
silent: [convergence, policy]
