about: Who knows all of the few heads that a neighbour names, and lacks others, does not ask for them.
file: node/gossip/gossip.go
find: |2-
  log.Count()+wantGap || len(unknown) == 0 && int(h.Count) >= log.Count():
replace: |2-
  log.Count()+wantGap:
scenario: silence
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
