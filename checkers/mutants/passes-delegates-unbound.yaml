about: A delegate is not held to the policy of her issuer.
file: node/rights/delegation.go
find: "own >= c.role || s.hasScopedGrant(p.author, c)"
replace: "own >= c.role || len(s.identities[p.author].scopedGrants) > 0"
scenario: poachers
nodes: 30
opens_to: poacher
caught_by: policy
silent: [agreement, no-framing]
