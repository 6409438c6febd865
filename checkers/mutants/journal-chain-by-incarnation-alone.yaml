about: "A chain is found by its incarnation, whoever signs: anybody can fork it."
file: node/journal/chain.go
find: "\ti, ok := l.chainOf(key)\n"
replace: "\ti, ok := l.chainOf(key)\n\tif n := slices.IndexFunc(l.chains, func(c chain) bool { return c.first.Incarnation == o.Incarnation }); n >= 0 {\n\t\ti, ok = uint32(n), true\n\t}\n"
scenario: framers
nodes: 30
opens_to: framer
caught_by: no-framing
silent: [compute]
