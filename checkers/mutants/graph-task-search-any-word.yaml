about: A search of a built index returns elements that have only some of the words.
file: node/internal/graphtask/index.go
find: "h.words == 0 || h.words < len(words)"
replace: "h.words == 0"
scenario: graph-tasks
nodes: 16
caught_by: convergence
property: convergence/index-search
silent: [policy, compute, delivery, durability]
