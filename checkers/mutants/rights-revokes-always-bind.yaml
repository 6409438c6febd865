about: A revoke binds whatever becomes of its author, so that who was removed voids all that others wrote by back-dating one.
file: node/rights/resolution.go
find: "if !s.rightsOps[i].kind.irrevocable() && !void.has(i)"
replace: "if s.rightsOps[i].kind == kindGrant && !void.has(i)"
scenario: backdaters
opens_to: backdater
caught_by: policy
silent: [compute, delivery]
