# This scenario puts some nodes in so many spaces that the members of the first six, who replicate no other, could fill all their connection
# slots.
# It covers VM-6, NODE-1.
about: Eight spaces have separate members, except for a few nodes in all of them.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
spaces: [home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8]
groups:
  - {name: owners, count: 8, role: owner}
  - {name: people, role: member}
  - {name: everywhere, count: 4, all: true, role: member}
work:
  - {kind: chat, operations: 120, watch: true}
  - {kind: graph, groups: [people, everywhere], operations: 80}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
