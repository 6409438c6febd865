about: A revocation takes back what the revoker knew of a chain, and leaves what she did not know.
file: node/rights/effect.go
find: "&& !before(i, s.rightsOps[r].at)"
replace: "&& before(i, s.rightsOps[r].at)"
scenario: roles-change
nodes: 30
caught_by: policy
silent: [compute, delivery, durability]
