about: The first message of a life follows the founding operation alone.
file: node/journal/author.go
find: "\t\tfrom = l.Heads()\n"
replace: "\t\tif from = l.Heads(); l.local.seq == 0 && len(d.Named()) == 0 {\n\t\t\tfrom = []op.ID{l.Genesis}\n\t\t}\n"
scenario: crash-storm
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
