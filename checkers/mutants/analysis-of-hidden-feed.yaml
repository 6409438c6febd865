about: A user gets the priorities of another's personal feed.
file: node/internal/apps/hub/analysis.go
find: "if !chosen.shownTo(s.Me) {"
replace: "if false {"
scenario: graph-analyses
caught_by: compute
property: compute/task-named-elements
silent: [convergence, policy]
