about: A subscription misses the older writes that a revocation invalidates.
file: node/internal/api/recoveryapi/losses.go
find: "stale = now != l.basis"
replace: "stale = now.user != l.basis.user"
scenario: renewals
caught_by: policy
silent: [no-framing, durability]
property: policy/losses-watched
