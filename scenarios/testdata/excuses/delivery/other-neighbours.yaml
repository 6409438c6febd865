# While the owner's host is down, the others fill their views with each other, and have no reason to dial it again. It returns without
# its disk, and the only contact that it knows is offline.
duration: 9m
sample: 2m
network: {latency: 10ms}
node: {gossip: 5s, contacts: contact, membership: {active: 3}}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: contact, count: 1, role: member}
  - {name: island, count: 4, role: member}
faults:
  - {kind: offline, groups: [contact], begin: 30s}
  - {kind: lost-disk, groups: [ann], begin: 31s, end: 100s, times: 1, restart: {least: 65s}}
steps:
  - {at: 5s, by: ann, do: create_channel, with: {name: yard}}
  - {at: 110s, by: ann, do: create_channel, with: {name: hall}}
