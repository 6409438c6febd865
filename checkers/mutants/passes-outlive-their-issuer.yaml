about: A delegate keeps its rights when its issuer is removed.
file: node/rights/delegation.go
find: "own, _ := s.role(p.author, c.past, c.resolution)"
replace: "own, _ := s.role(p.author, s.sets.all[p.past], c.resolution)"
scenario: proxies
nodes: 30
caught_by: policy
silent: [no-framing, compute]
