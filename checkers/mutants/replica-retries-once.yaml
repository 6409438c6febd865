about: An author retries its receipt requests only once.
file: node/replica/replica.go
find: |-
  wait == 0 || w < wait {
replace: |-
  w < wait {
scenario: cramped
nodes: 60
caught_by: durability
silent: [policy, compute]
