# Among hosts of kernel 3 only a fetched copy tells tips, and it knows of a fork only once it has two sides: it would miss a third
# alone.
about: The place at which a chain forks is told as held, so that nobody offers the other side of it.
file: node/journal/chain.go
find: |-
  		return c.fork - 1
replace: |-
  		return c.fork
scenario: late-twins
nodes: 60
set: {kernel: 2}
caught_by: convergence
silent: [compute, durability]
