about: Grants by an author that was once revoked are void, even after its role is restored.
file: node/rights/resolution.go
find: "return a != b && !s.sets.all[s.rightsOps[a].past].has(b) && !s.sets.all[s.rightsOps[b].past].has(a)"
replace: "return a != b && !s.sets.all[s.rightsOps[a].past].has(b)"
scenario: roles-change
nodes: 60
caught_by: policy
silent: [convergence, compute, delivery]
