about: A space that was fetched once is never brought up to date.
file: node/replica/shelf.go
find: |-
  c.fresh < x.since {
replace: |-
  c.fresh < 0 {
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
