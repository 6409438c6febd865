# This scenario sends operations that break one format rule and are otherwise valid.
# It covers VM-5, SEC-2, I12.
about: >-
  Byzantine admins sign malformed operations, each followed by a valid one. Each breaks one format rule. Every node must reject the first
  and accept the second.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
spaces: [project, guild]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.15, all: true, role: admin, device: laptop, liar: {kind: misfit, gap: 1.5s}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
