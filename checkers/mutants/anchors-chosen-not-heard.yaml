about: Heads are compared with neighbours but not with anchors, so an eclipsed node receives nothing.
file: node/overlay/connection_pool.go
find: "slices.Contains(o.pinned, l.Peer) || o.isAnchor(l.Peer)"
replace: "slices.Contains(o.pinned, l.Peer) || o.isAnchor(l.Peer) && len(l.active) > 0"
scenario: eclipse-one
nodes: 69
opens_to: eclipser
caught_by: overlay
property: overlay/connectivity
silent: [policy, no-framing]
