about: Who watches a text is told who wrote the first operation of each chain, and that nobody wrote the others.
file: node/internal/api/graphapi/text.go
find: '"author": r.Log.Author(x)[:]}'
replace: '"author": x.Op.Identity[:]}'
scenario: demoted
caught_by: convergence
silent: [policy, compute]
