about: An upgrade names no heads, so a late revocation still invalidates its past.
file: node/internal/voting/upgrade.go
find: "func(uint32) bool { return true }"
replace: "func(uint32) bool { return false }"
scenario: charter-upgrade
caught_by: convergence
silent: [no-framing]
seeds: 1
