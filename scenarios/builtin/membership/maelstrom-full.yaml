# This scenario has the manual's rounded count of messages. Exactly, the author sends 24 and each other node 23, which makes 576.
#
# The experiment is in the chapter on broadcast performance of the manual of jepsen-io/maelstrom. Its stable latency is the time until all
# nodes have a broadcast, as far as reads show it. The rate here is a fifth of its 50 broadcasts a second, so that no copy waits in an
# outbox, where it is cancelled if the peer sends its own first. The disk takes no time, since the nodes of the experiment store nothing.
# It covers SIM-8, I10.
about: Repeats Maelstrom's broadcast test on a full mesh of 25 nodes, 100 ms apart.
nodes: 25
duration: 20s
sample: 5s
network: {latency: 100ms}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: broadcasts, operations: 150, begin: 5s, every: 100ms}
node: {strategy: flood}
disk: {strict: 1ns}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
published:
  - {metric: payload messages, value: 580.0, source: "Maelstrom's manual, rounded"}
  - {metric: time to 100% of hosts p50, value: 0.077, source: "Maelstrom's manual, sampled by reads"}
  - {metric: time to 100% of hosts p100, value: 0.097, source: "Maelstrom's manual, sampled by reads"}
topology: full
