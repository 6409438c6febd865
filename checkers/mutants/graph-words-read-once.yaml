about: The full-text index reads an element once, and not again when its texts change.
file: node/graph/words.go
find: "\t\tl.due.remove(e)\n\t\twas, is"
replace: "\t\tif l.due.remove(e); g.live(e) && len(l.of[e]) > 0 {\n\t\t\tcontinue\n\t\t}\n\t\twas, is"
scenario: seekers
caught_by: convergence
silent: [policy, delivery, durability]
