# This scenario has the only latency for which the manual gives a line's delays.
#
# The experiment is in the chapter on broadcast performance of the manual of jepsen-io/maelstrom. Its stable latency is the time until all
# nodes have a broadcast, as far as reads show it. The rate here is a fifth of its 50 broadcasts a second, so that no copy waits in an
# outbox, where it is cancelled if the peer sends its own first. The disk takes no time, since the nodes of the experiment store nothing.
# It covers SIM-8, I10.
about: Repeats Maelstrom's broadcast test on a line of 25 nodes, 10 ms apart.
nodes: 25
duration: 20s
sample: 5s
network: {latency: 10ms}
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
  - {metric: payload messages, value: 24.0, source: Maelstrom's manual}
  - {metric: time to 100% of hosts p50, value: 0.086, source: "Maelstrom's manual, sampled by reads"}
  - {metric: time to 100% of hosts p100, value: 0.224, source: "Maelstrom's manual, sampled by reads"}
topology: line
