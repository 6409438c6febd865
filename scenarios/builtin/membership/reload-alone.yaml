# This scenario leaves restarted tabs with only their former neighbours to rejoin through. The contacts stay offline for longer than the
# delivery checker lets a host lag behind. The tabs stay away until their neighbours' connections have timed out, since a neighbour then
# dials them again.
# It covers NET-1, VM-6, VM-7.
about: Tabs restart while all the contacts of their invitations are offline. They must rejoin through former neighbours.
nodes: 20
duration: 4m30s
sample: 1m30s
network: {latency: 40ms, jitter: 0.2}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: contacts, count: 3, role: member}
  - {name: reloaders, count: 2, role: member}
  - {name: people, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 10, operations: 60}
faults:
  - {kind: offline, groups: [contacts], begin: 20s}
  - {kind: tab-crash, groups: [reloaders], begin: 40s, end: 1m25s, restart: {least: 35s, most: 40s}}
node: {contacts: contacts}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
