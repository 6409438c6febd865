about: >-
  All relays fail but a tightly limited one, and then that one fails too. It allows 12 circuits of 10 s and 4 KiB. Nodes without a direct
  path must wait and then catch up.
nodes: 60
duration: 1m
sample: 5s
network: {jitter: 0.2, loss: 0.005, nat: {full_cone: 0.15, restricted: 0.15, port_restricted: 0.45, symmetric: 0.13, udp_blocked: 0.03}}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: signaling, count: 1, signaling: true}
  - {name: standby, count: 1, signaling: true}
  - {name: relays, count: 2, relay: {}}
  - {name: stingy, count: 1, relay: {circuits: 12, time: 10s, bytes: 4096}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: power-loss, groups: [relays], begin: 10s, restart: {least: 50s}}
  - {kind: power-loss, groups: [stingy], begin: 45s, restart: {least: 15s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
