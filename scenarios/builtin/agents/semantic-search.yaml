# It covers TASK-4, TASK-5.
about: >-
  Agents search messages by meaning, with the real MiniLM model. Some run the model on the user's device, and some on workers that round
  differently.
nodes: 12
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member, device: laptop}
  - {name: workers, count: 1, role: member, device: desktop}
  - {name: noisy, count: 2, role: member, device: fused}
work:
  - {kind: agents, groups: [people], operations: 3, agents: [search], messages: 2, read_only: true}
  - kind: agents
    groups: [people]
    operations: 3
    agents: [search]
    messages: 2
    read_only: true
    verify: quorum
    offload: inference
    workers: [workers, noisy]
