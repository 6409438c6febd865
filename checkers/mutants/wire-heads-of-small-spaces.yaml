# Hosts of kernel 3 tell each other frontiers, and never send this frame.
about: In spaces of more operations than a frame may hold nobody compares heads.
file: node/wire/v2.go
find: |2-
  Count: uint32(c.count(1<<32 - 1))}
replace: |2-
  Count: uint32(c.count(MaxOps))}
scenario: long-history
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
