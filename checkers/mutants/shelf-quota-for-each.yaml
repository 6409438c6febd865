about: The cache quota applies to each fetched space instead of their total.
file: node/replica/remote_cache.go
find: |-
  c.bytes > room {
replace: |-
  c.bytes > s.cfg.Quota {
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
