# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: node/overlay/link.go
find: |-
  var bytesOf [wire.Newest + 1][]byte
replace: |-
  var bytesOf [wire.Newest - 1][]byte
about: The cache of encoded frames has no slot for the newest protocol.
scenario: calm-day
nodes: 12
caught_by: panic
silent: [policy, compute]
