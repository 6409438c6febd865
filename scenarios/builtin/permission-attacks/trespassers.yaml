# This scenario has nodes write without permission.
# It covers SEC-1, I18, I20.
about: Outsiders and guests write without permission and grant themselves roles. Their signatures are valid, but none of it may take effect.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.2, device: laptop, liar: {kind: trespasser}}
  - {name: guests, share: 0.1, role: guest, device: laptop, liar: {kind: trespasser, gap: 3s}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
