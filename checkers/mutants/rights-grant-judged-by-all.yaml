about: Once a grant is void, other grants are checked against their authors' current roles instead of their roles at the time.
file: node/rights/resolution.go
find: "s.role(r.author, s.sets.all[r.past], v); {"
replace: "s.role(r.author, s.sets.all[map[bool]uint32{false: r.past, true: s.known}[len(v.void) > 0]], v); {"
scenario: revoked
nodes: 24
seeds: 20
set: {kernel: 2}
caught_by: policy
silent: [compute]
