# This scenario keeps half of the neighbours that an author asks for receipts behind a partition for most of the run, so the durability
# deadline is met only by asking the others. Requests sent across the partition arrive when it heals, so everything becomes durable in the
# end.
# It covers REP-3, SEC-5.
about: >-
  A partition splits the network in half for 24 s while both sides write. Authors must get their receipts from the neighbours that they can
  still reach.
nodes: 40
network: {latency: 40ms, jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 30, operations: 300}
faults:
  - {kind: partition, share: 0.5, begin: 4s, end: 28s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
