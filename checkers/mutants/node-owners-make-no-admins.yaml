about: Nobody can give the highest role that there is to give.
file: node/internal/api/rightsapi/rightsapi.go
find: c.Role > op.Admin {
replace: c.Role >= op.Admin {
scenario: clumsy
nodes: 24
caught_by: convergence
silent: [policy, compute, delivery, durability]
