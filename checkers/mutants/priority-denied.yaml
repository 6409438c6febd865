about: A query of priority subgraphs is denied if it names more than two spaces.
file: node/internal/api/remoteapi/across.go
find: |-
  len(f.Spaces) == 0 ||
replace: |-
  len(f.Spaces) == 0 || f.Priority && len(f.Spaces) > 2 ||
scenario: priority-beacons
nodes: 30
caught_by: availability
silent: [policy, convergence]
