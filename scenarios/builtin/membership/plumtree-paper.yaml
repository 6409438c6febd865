# This scenario sends one broadcast per cycle over identical links, as the paper's simulator does. The paper's other rows are strategy=flood
# (39,984 payloads), and senders=0 with threshold=7 (38,976 control messages, last hop about 17) or threshold=0 (last hop 50 to 75).
# It covers VM-6, SIM-8, I10.
about: >-
  Reproduces the stable-overlay experiment of the Plumtree paper. After fifty cycles one sender broadcasts one message at a time, without
  batching.
nodes: 10000
duration: 8m40s
sample: 8m20s
network: {latency: 4ms}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, share: 0.1, role: member}
  - {name: readers}
work:
  - {kind: broadcasts, groups: [people], senders: 1, operations: 20, begin: 8m20s, every: 1s}
node: {gossip: 5s, broadcast: {timeout: 500ms, unbatched: true, threshold: 3, unsurveyed: true}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
published:
  - {metric: payload messages, value: 9999.0, source: "Plumtree, SRDS 2007, one sender, table 1"}
  - {metric: control messages, value: 29987.0, source: "Plumtree, SRDS 2007, one sender, table 1"}
  - {metric: reliability, value: 100.0, source: "Plumtree, SRDS 2007, one sender"}
  - {metric: relative message redundancy, source: "Plumtree, SRDS 2007, one sender"}
  - {metric: last delivery hop, value: 9.0, source: "Plumtree, SRDS 2007, one sender: 8 to 10"}
