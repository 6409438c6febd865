# A tab that restarts while the only signaling service is down cannot dial its former neighbours.
duration: 8m
sample: 2m
network: {latency: 10ms}
node: {gossip: 5s}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: members, count: 2, role: member}
  - {name: bob, count: 1, role: member}
  - {name: service, count: 1, signaling: true}
faults:
  - {kind: offline, groups: [service], begin: 30s}
  - {kind: tab-crash, groups: [bob], begin: 35s, end: 45s, restart: {least: 1s}}
steps:
  - {at: 50s, by: ann, do: create_channel, with: {name: hall}}
