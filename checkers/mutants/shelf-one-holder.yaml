about: A fetch waits for an unreachable holder and asks no other.
file: node/replica/remote_copy.go
find: |-
  if now < c.hedgeAt {
replace: |-
  if now < c.hedgeAt || len(c.fetches) > 0 {
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
