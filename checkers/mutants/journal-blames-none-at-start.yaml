about: A fork at the beginning of a chain is no proof.
file: node/journal/journal.go
find: |-
  conflict != nil && !known
replace: |-
  conflict != nil && e.Op.Seq > 3 && !known
scenario: equivocators
nodes: 30
caught_by: evidence
silent: [compute, durability, delivery]
