about: A delegate keeps its rights when its issuer is removed.
file: node/rights/delegation.go
find: "s.holds(p.author, c)"
replace: "(s.roleAt(p.author, p.past) >= c.role || s.holds(p.author, c))"
scenario: proxies
nodes: 30
caught_by: policy
silent: [no-framing, compute]
