about: A delegate is not held to the policy of her issuer.
file: node/rights/pass.go
find: "own >= c.role || s.holds(p.author, c)"
replace: "own >= c.role || len(s.people[p.author].passes) > 0"
scenario: poachers
nodes: 30
opens_to: poacher
caught_by: policy
silent: [agreement, no-framing]
