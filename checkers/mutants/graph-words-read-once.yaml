about: The full-text index reads an element once, and not again when its texts change.
file: node/graph/fulltext.go
find: "\t\tl.dirtySet.remove(e)\n\t\tbefore, after"
replace: "\t\tif l.dirtySet.remove(e); g.live(e) && len(l.byElement[e]) > 0 {\n\t\t\tcontinue\n\t\t}\n\t\tbefore, after"
scenario: seekers
caught_by: convergence
silent: [policy, delivery, durability]
