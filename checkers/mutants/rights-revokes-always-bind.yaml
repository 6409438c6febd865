about: A revoke is effective whatever happens to its author, so a removed admin can void everything that others wrote by back-dating one.
file: node/rights/resolution.go
find: "if !s.rightsOps[i].kind.irrevocable() && !void.has(i)"
replace: "if s.rightsOps[i].kind == kindGrant && !void.has(i)"
scenario: backdaters
opens_to: backdater
caught_by: policy
silent: [compute, delivery]
