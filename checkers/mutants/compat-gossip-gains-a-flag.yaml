about: The gossip frame gains a flag before its operations, in the node and in the checkers, without a new protocol version.
file: node/wire/broadcast.go
find: "\tlist(c, &f.Ops, MaxIDs, func(c *coder, p *Payload) {"
replace: "\tc.flag(new(bool))\n\tlist(c, &f.Ops, MaxIDs, func(c *coder, p *Payload) {"
also:
  - file: checkers/internal/broadcast/conservation.go
    find: "visit func(b *broadcast, hops uint64, size int, isReference bool)) {"
    replace: "visit func(b *broadcast, hops uint64, size int, isReference bool)) {\n\tf.Take(1)"
scenario: calm-day
nodes: 10
against: v0.1
not_against: "3"
caught_by: compatibility
property: compatibility/decodable-frames
says: this build cannot decode v0.1's gossip frames
silent: [no-framing, agreement]
