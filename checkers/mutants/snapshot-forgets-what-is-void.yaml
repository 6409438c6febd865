about: A snapshot does not say which edits of texts were void in it, so that a loaded text takes the same deletions back twice.
file: node/graph/snapshot.go
find: "g.Apply(x.Op, *x.Author, void)"
replace: "g.Apply(x.Op, *x.Author, void && x.Op.Mutations[0].Code != op.Text)"
scenario: reopened
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
