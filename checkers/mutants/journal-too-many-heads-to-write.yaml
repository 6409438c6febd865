about: Who knows of more heads than an operation can name can write nothing more.
file: node/journal/author.go
find: "deps = j.chooseDeps(l, deps, append(renewal, d.Named()...)) // the rest remain heads for the next operation"
replace: return nil, ErrVersion
scenario: hoarders
caught_by: convergence
silent: [policy, compute]
