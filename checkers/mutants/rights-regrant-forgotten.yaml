about: An identity that was once revoked can never be given a role again.
file: node/rights/admission.go
find: "if set.has(r) && !past.has(r) &&"
replace: "if set.has(r) &&"
scenario: roles-change
nodes: 30
caught_by: policy
silent: [compute]
