# This scenario is the scenario on which broadcast strategies are compared. Its broadcasts begin once the overlay has formed.
# It covers VM-6, SIM-8, I10.
about: >-
  Random nodes broadcast ten operations a second; used by bench gossip. Latencies are those of personal devices, and about a dozen
  broadcasts are in flight at any time.
nodes: 60
duration: 50s
sample: 25s
network: {kind: lognormal, jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: broadcasts, groups: [people], operations: 300, begin: 20s, every: 100ms}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
