about: Copies of priority subgraphs are kept whatever their size.
file: node/replica/remote_cache.go
find: |-
  c.bytes > room {
replace: |-
  c.bytes > room && c.Part == nil {
scenario: keepers-cut-off
nodes: 30
caught_by: availability
silent: [policy, convergence]
