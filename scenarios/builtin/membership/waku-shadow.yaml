# This scenario repeats the simulation in docs/message-propagation.md of waku-org/research. The percentiles are those of its file
# raw/latency_10kb.txt, less the 150 ms in which a publisher makes its proof. It leaves out the messages that open TCP's windows, so there
# is no congestion control here. Its nodes each dial 50 peers, and so have more links than these.
#
# The disk takes no time, since the nodes of the experiment store nothing.
# It covers VM-6, SIM-8.
about: >-
  Repeats Waku's simulation of GossipSub among 1,000 nodes under Shadow. One node publishes messages of 10 kB, which take 12 ms to validate.
nodes: 1000
duration: 40s
sample: 40s
network: {latency: 100ms, up: 38 Mbit/s, down: 83 Mbit/s}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, count: 1, role: member}
  - {name: readers}
work:
  - {kind: broadcasts, groups: [people], operations: 20, begin: 20s, every: 1s, bytes: 10000}
node: {strategy: gossipsub, broadcast: {no_idontwant: true}, validation: 12ms, membership: {active: 50}}
disk: {strict: 1ns}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
published:
  - {metric: delivery p50, value: 0.368, source: "Waku under Shadow, without proving"}
  - {metric: delivery p90, value: 0.463, source: "Waku under Shadow, without proving"}
  - {metric: delivery p99, value: 0.494, source: "Waku under Shadow, without proving"}
