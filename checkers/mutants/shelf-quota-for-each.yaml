about: The quota holds for each fetched space, and not for all together.
file: node/replica/remote_cache.go
find: |-
  c.bytes > room {
replace: |-
  c.bytes > s.cfg.Quota {
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
