about: A space that was fetched once is never brought up to date.
file: node/replica/remote_cache.go
find: |-
  case c.freshAsOf >= x.since:
replace: |-
  case c.freshAsOf >= 0:
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
