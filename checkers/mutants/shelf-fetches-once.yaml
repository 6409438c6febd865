about: A space that was fetched once is never brought up to date.
file: node/replica/shelf.go
find: |-
  case c.fresh >= x.since:
replace: |-
  case c.fresh >= 0:
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
