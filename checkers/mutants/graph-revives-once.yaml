about: An operation that took effect again cannot become void a second time.
file: node/graph/graph.go
find: "\tg.void.remove(n)\n"
replace: "\tg.void.add(n)\n"
scenario: backdaters
seeds: 6
caught_by: convergence
silent: [policy, compute, delivery]
