about: Operations say when they were written by the time since the tab was opened.
file: node/authoring.go
find: n.now.Wall.Milliseconds()
replace: n.now.Mono.Milliseconds()
scenario: calm-day
caught_by: convergence
silent: [policy, compute, durability]
