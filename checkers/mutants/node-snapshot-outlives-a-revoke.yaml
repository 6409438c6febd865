about: What a snapshot brought keeps its effect if the revoke is read back before it.
file: node/receive.go
find: "g.SetVoid(x.Op)"
replace: "if i != e.Index {\n\t\t\t\tg.SetVoid(x.Op)\n\t\t\t}"
scenario: reopened
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
