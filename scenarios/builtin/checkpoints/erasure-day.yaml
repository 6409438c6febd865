# This scenario restarts tabs throughout, so that erasures find packs on their disks.
#
# The retention ends within the run.
about: Deleted text is erased after 15 s, or at once if its author asks. Tabs crash meanwhile.
nodes: 12
duration: 40s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
work:
  - {kind: apps, operations: 120, users: 5, trash: 0.5, erases: 0.2, tokens: true}
faults:
  - {kind: tab-crash, groups: [people], begin: 10s, end: 38s, restart: {least: 200ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
tail: 3m # so that the deadlines of the checker gone pass
placements:
  - {space: project, on: [first, second, third]}
charters:
  - {space: project, retention: 15s}
