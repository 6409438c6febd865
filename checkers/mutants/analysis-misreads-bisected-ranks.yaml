about: The ranks of a bisected ranking are read one word too early.
file: node/internal/analysis/question.go
find: "l.Offset = len(header)"
replace: "l.Offset = len(header) - 1"
scenario: graph-analyses
caught_by: compute
property: compute/analysis-answer
silent: [convergence, policy]
