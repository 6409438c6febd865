# This scenario generates more traffic than a third of the hosts can forward even once.
# It covers VM-6, SIM-2, I16.
about: >-
  A third of the nodes can send 128 kbit/s while others post 400 kbit/s. Links must apply backpressure without breaking, and rights changes
  and chat must overtake files.
nodes: 30
sample: 30s
network: {jitter: 0.2, loss: 0.005, bandwidth: true}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: mobile, share: 0.33, role: member}
  - {name: guests, count: 6, role: guest}
work:
  - {kind: broadcasts, groups: [people], operations: 100, begin: 6s, every: 160ms, bytes: 8000}
  - {kind: chat, groups: [owners, people], authors: 30, operations: 120}
  - {kind: roles, of: [guests], changes: 30, revoke: 0.3}
faults:
  - {kind: slow, groups: [mobile], begin: 5s, end: 28s, bandwidth: 128000.0}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
