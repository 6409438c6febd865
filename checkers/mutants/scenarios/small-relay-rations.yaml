about: Relays are down at first, and then close every circuit after 3 KiB, which is less than the first frame of a usual catch-up.
nodes: 30
duration: 20s
network: {kind: regions, jitter: 0.2, loss: 0.005, nat: {full_cone: 0.85, udp_blocked: 0.15}}
groups:
  - {name: owners, count: 2, role: owner}
  - {name: people, role: member}
  - {name: signaling, count: 2, signaling: true}
  - {name: relays, count: 2, relay: {bytes: 3072}}
work:
  - {kind: graph, groups: [people], operations: 120}
faults:
  - {kind: power-loss, groups: [relays], begin: 4s, end: 20s, restart: {least: 16s}}
