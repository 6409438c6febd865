about: A view across more than two spaces is denied.
file: node/internal/api/remoteapi/across.go
find: |-
  len(f.Spaces) == 0 ||
replace: |-
  len(f.Spaces) > 2 ||
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
