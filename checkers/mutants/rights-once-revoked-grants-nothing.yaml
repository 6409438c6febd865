about: Whoever was once revoked gives rights in vain, also after the role was given back.
file: node/rights/resolution.go
find: "return a != b && !s.sets.all[s.rightsOps[a].past].has(b) && !s.sets.all[s.rightsOps[b].past].has(a)"
replace: "return a != b && !s.sets.all[s.rightsOps[a].past].has(b)"
scenario: roles-change
nodes: 60
caught_by: policy
silent: [convergence, compute, delivery]
