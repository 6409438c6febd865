about: A keeper that is behind sends empty pages.
file: node/replica/page_server.go
find: |-
  e.Index >= x.From {
replace: |-
  e.Index >= x.From && !x.behind {
scenario: priority-beacons
nodes: 30
caught_by: availability
silent: [policy, convergence]
