about: A node that has all the heads that a neighbour names, but lacks other operations, does not catch up.
file: node/gossip/gossip.go
find: |2-
  log.Count()+wantGap || len(unknown) == 0 && int(h.Count) >= log.Count():
replace: |2-
  log.Count()+wantGap:
scenario: silence
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
