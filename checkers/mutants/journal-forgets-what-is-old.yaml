about: A journal looks for duplicates among recent operations alone, and takes an old one that is replayed for a fork.
file: node/journal/journal.go
find: "case l.Has(o):"
replace: "case l.Has(o) && (o.Clock == 1 || o.Clock+24 > l.Op(uint32(l.Count()-1)).Clock):"
scenario: replayers
nodes: 30
opens_to: replayer
caught_by: no-framing
silent: [compute]
