about: Once a grant is void, other grants are judged by what their authors may do now, instead of what they might then.
file: node/rights/space.go
find: s.outrun(i, all) || len(void) > 0 && s.role(g.author, s.sets.all[g.past], void) < needs(grants, g.highest())
replace: s.outrun(i, all) || len(void) > 0 && s.role(g.author, all, void) < needs(grants, g.highest())
scenario: revoked
nodes: 24
seeds: 20
set: {kernel: 2}
caught_by: policy
silent: [compute]
