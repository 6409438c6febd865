about: A grant or revoke stays valid although the grant that made its author an admin is void.
file: node/rights/resolution.go
find: "min(s.entitled(i, v), s.unopposed(i, set, v))"
replace: "min(max(s.entitled(i, v), yes), s.unopposed(i, set, v))"
scenario: usurpers
nodes: 30
opens_to: usurper
caught_by: policy
silent: [no-framing, compute]
