about: A cycle is broken at the removal that a node meets first, which depends on the order of arrival.
file: node/rights/resolver.go
find: "\tfor _, c := range clashes {\n\t\tv.decrees"
replace: "\tfor _, c := range clashes[:1] {\n\t\tv.decrees"
scenario: mutiny
nodes: 30
opens_to: mutineer
caught_by: agreement
silent: [no-framing, compute]
