# This scenario has neighbours that stay connected but give no receipts, and more of them than an author asks at once. No view change makes
# the author ask others; only its retries do. The authors also write to two-node spaces, where they soon run out of peers to ask.
# It covers REP-3, NODE-4.
about: Most disks in a space are full for 46 s. Authors must keep asking for receipts until they find neighbours with room.
nodes: 60
duration: 50s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [company, home-1, home-2, home-3, home-4]
groups:
  - {name: leads, count: 4, spaces: [home-1, home-2, home-3, home-4], beside: [company], role: owner}
  - {name: mates, count: 4, spaces: [home-1, home-2, home-3, home-4], beside: [company], role: member}
  - {name: cramped, share: 0.6, spaces: [company], role: member}
  - {name: people, spaces: [company], role: member}
work: # within one workload, a client writes to only one of its spaces
  - {kind: graph, groups: [leads, mates], operations: 60, until: 15s}
  - {kind: graph, groups: [leads, mates], operations: 60, until: 15s}
  - {kind: graph, groups: [leads, mates], operations: 60, until: 15s}
  - {kind: graph, groups: [leads, mates], operations: 60, until: 15s}
faults:
  - {kind: full-disk, groups: [cramped], begin: 2s, end: 48s, reclaim: 1m}
node: {membership: {active: 12}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
