# Among hosts of kernel 3 only lenders answer tips. Their pages go on by a cursor, so that an operation sent again stalls nothing.
about: An answer to a catch-up begins in each chain with the operation that the asker told it has.
file: node/journal/log.go
find: |-
  e.Op.Seq <= have[e.Chain]
replace: |-
  e.Op.Seq < have[e.Chain]
scenario: partition-heal
nodes: 20
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute, convergence]
