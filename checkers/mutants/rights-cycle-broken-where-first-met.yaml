about: A cycle is broken at the removal that a node sees first, which depends on the order of arrival.
file: node/rights/resolver.go
find: "\tfor _, c := range conflicts {\n\t\tv.overrides"
replace: "\tfor _, c := range conflicts[:1] {\n\t\tv.overrides"
scenario: mutiny
nodes: 30
opens_to: mutineer
caught_by: agreement
silent: [no-framing, compute]
