about: A delegate goes on when her issuer is removed.
file: node/rights/pass.go
find: "own, _ := s.role(p.author, c.past, c.verdict)"
replace: "own, _ := s.role(p.author, s.sets.all[p.past], c.verdict)"
scenario: proxies
nodes: 30
caught_by: policy
silent: [no-framing, compute]
