# This scenario has invitations that begin with hosts that have left the space but share another one with the invitee. A link to them does
# not count as a link for this space.
# It covers VM-6, SEC-1.
about: >-
  The first contacts in each invitation have left the space but are online. There are fifteen two-node spaces within a space of sixty nodes.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
spaces: [company, home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8, home-9, home-10, home-11, home-12, home-13, home-14,
  home-15]
groups:
  - name: leads
    count: 15
    spaces: [home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8, home-9, home-10, home-11, home-12, home-13, home-14, home-15]
    beside: [company]
    role: owner
  - name: mates
    count: 15
    spaces: [home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8, home-9, home-10, home-11, home-12, home-13, home-14, home-15]
    beside: [company]
    role: member
  - {name: people, spaces: [company], role: member}
work:
  - {kind: chat, groups: [people], authors: 10, operations: 40}
  - {kind: graph, groups: [leads, mates], operations: 90}
node: {left: 4}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
