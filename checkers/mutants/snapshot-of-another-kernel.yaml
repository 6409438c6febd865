about: A snapshot is taken to be of what the older kernel knows, and what the newer knows besides as applied.
file: node/graph/snapshot.go
find: "{ return !g.projects(x.Op) })"
replace: "{ return !g.projects(x.Op) || x.Op.Schema > 1 && g.applied.add(g.number(x.Op)) })"
scenario: schema-change
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
