# It covers NET-3.
about: Relays are down at first, and then close every circuit after 8 KiB. Nodes without a direct path must catch up in small frames.
nodes: 60
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005, nat: {full_cone: 0.85, udp_blocked: 0.15}}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: signaling, count: 1, signaling: true}
  - {name: standby, count: 1, signaling: true}
  - {name: relays, count: 2, relay: {bytes: 8192}}
work:
  - {kind: graph, groups: [people], operations: 120}
faults:
  - {kind: power-loss, groups: [relays], begin: 4s, restart: {least: 16s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
