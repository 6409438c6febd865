about: A search of a valid index is denied if it has several words.
file: node/internal/graphtask/module.go
find: "graph.CaselessWords(f.Words))) == 0"
replace: "graph.CaselessWords(f.Words))) != 1"
scenario: graph-tasks
caught_by: convergence
property: convergence/no-spurious-denial
silent: [policy, agreement, durability]
