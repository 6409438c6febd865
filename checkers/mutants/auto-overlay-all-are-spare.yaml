# INVERT_LOGICAL, drawn by chance: see auto/drawn.yaml.
file: node/overlay/overlay.go
find: |-
  l.duplicate = slices.ContainsFunc(o.links, func(k *Link) bool { return k != l && k.Peer == l.Peer && k.Version != 0 && !k.duplicate })
replace: |-
  l.duplicate = slices.ContainsFunc(o.links, func(k *Link) bool { return k != l && k.Peer == l.Peer && k.Version != 0 || !k.duplicate })
about: A connection counts as a duplicate of connections to other peers.
scenario: calm-day
nodes: 20
set: {kernel: 2}
caught_by: delivery
silent: [policy]
