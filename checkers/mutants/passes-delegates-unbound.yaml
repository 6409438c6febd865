about: A delegate is not bound by its issuer's policy.
file: node/rights/delegation.go
find: "s.holds(p.author, c)"
replace: "(s.hasPlainGrant(p.author, c) || len(s.identities[p.author].scopedGrants) > 0)"
scenario: poachers
nodes: 30
opens_to: poacher
caught_by: policy
silent: [agreement, no-framing]
