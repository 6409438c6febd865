about: A holder who is away is waited for, and no other is asked.
file: node/replica/shelf.go
find: |-
  = c.turn+1, now
replace: |-
  = c.turn, now
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
