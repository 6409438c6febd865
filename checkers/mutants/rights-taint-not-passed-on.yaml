about: A write that depends on a grant that is already void takes effect.
file: node/rights/effect.go
find: "len(p.grants)+len(p.revokes)+len(p.scopedGrants) > 0 &&"
replace: "len(p.revokes)+len(p.scopedGrants) > 0 &&"
scenario: revoked
caught_by: policy
silent: [compute, durability, delivery]
