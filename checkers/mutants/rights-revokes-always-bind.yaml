about: A revoke binds whatever becomes of its author, so that who was removed voids all that others wrote by back-dating one.
file: node/rights/verdict.go
find: "if !s.rules[i].deed.firm() && !void.has(i)"
replace: "if s.rules[i].deed == grants && !void.has(i)"
scenario: backdaters
opens_to: backdater
caught_by: policy
silent: [compute, delivery]
