# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: node/replica/replica.go
find: |-
  l := links[(r.turn+i)%len(links)]
replace: |-
  l := links[(r.turn-i)%len(links)]
about: The search for neighbours to ask runs backwards, past the first link.
scenario: calm-day
nodes: 20
caught_by: panic
silent: [policy, compute]
