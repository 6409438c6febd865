about: Every life of a device draws the same incarnation, and a host that crashed signs over its own chain.
file: node/journal/author.go
find: |-
  h.Write(j.seed[:])
replace: |-
  h.Write(j.seed[:0])
scenario: crash-storm
nodes: 30
caught_by: no-framing
silent: [compute]
