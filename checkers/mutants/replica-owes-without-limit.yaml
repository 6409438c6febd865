about: A node records any number of receipt requests for operations that lack their parents.
file: node/replica/replica.go
find: |-
  owed+1)
replace: |-
  owed/64+1)
scenario: request-flood
nodes: 20
caught_by: bounds
property: bounds/queue-lengths
silent: [policy]
