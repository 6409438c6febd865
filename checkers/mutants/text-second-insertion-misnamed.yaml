about: An edit of several places names the characters that it has inserted itself wrongly, from the second on.
file: node/crdt/text_edit.go
find: |-
  d.own += e.N
replace: |-
  d.own -= e.N
scenario: drafting
caught_by: convergence
silent: [policy, compute, delivery, durability]
