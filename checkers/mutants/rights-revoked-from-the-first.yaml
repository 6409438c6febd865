about: A revoke voids the part of a chain that the revoker knew, and spares the part that it did not.
file: node/rights/effect.go
find: "&& !before(i, s.rightsOps[r].at)"
replace: "&& before(i, s.rightsOps[r].at)"
scenario: roles-change
nodes: 30
caught_by: policy
silent: [compute, delivery, durability]
