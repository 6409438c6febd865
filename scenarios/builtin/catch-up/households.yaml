# This scenario uses many small spaces instead of a large one. Each node always has the same four neighbours: a returning node must find the
# peers that it lost, and nobody else can supply what they lack.
# It covers VM-6, VM-9, REP-3.
about: Twelve spaces of five nodes; one node of each is offline while tabs crash. It stays offline until its connections time out.
nodes: 60
duration: 50s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8, home-9, home-10, home-11, home-12]
groups:
  - {name: owners, count: 12, role: owner}
  - {name: people, role: member}
  - {name: travellers, count: 12, role: member}
work:
  - {kind: chat, operations: 120, watch: true, rename: 0.1, twice: 0.3}
  - {kind: graph, groups: [people, travellers], operations: 150, until: 30s}
faults:
  - {kind: offline, groups: [travellers], begin: 4s, end: 40s}
  - {kind: tab-crash, share: 0.4, begin: 8s, end: 45s, times: 2, restart: {least: 500ms, most: 4s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
