about: Who knows of more heads than an operation can name can write nothing more.
file: node/journal/author.go
find: "deps = l.choose(deps, append(renewal, d.Named()...)) // the rest stay heads, for the next one to name"
replace: return nil, ErrVersion
scenario: hoarders
caught_by: convergence
silent: [policy, compute]
