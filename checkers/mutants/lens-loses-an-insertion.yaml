about: Of two concurrent insertions at one place, only that of the last writer is kept.
file: node/internal/lens/text.go
find: "return append(append(to, a[:len(a)-end]...), b...)"
replace: "if len(b) > 0 {\n\t\treturn append(to, b...)\n\t}\n\treturn append(to, a...)"
scenario: contested-edits
nodes: 12
caught_by: convergence
property: convergence/concurrent-edits-kept
silent: [agreement, no-framing, delivery]
