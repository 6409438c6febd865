about: The index is saved without what changed since the last search.
file: node/graph/snapshot.go
find: "\tg.fullText.refresh(g)\n"
replace: "\tif len(g.fullText.words) == 0 {\n\t\tg.fullText.refresh(g)\n\t}\n"
scenario: reopened
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
