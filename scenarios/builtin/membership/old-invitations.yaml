# This scenario has invitations that name many dead contacts.
# It covers VM-6, VM-9.
about: >-
  The first contacts in every invitation are permanently gone. Nodes must find peers through the remaining contacts, or through a second
  invitation.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
node: {gone: 10}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
