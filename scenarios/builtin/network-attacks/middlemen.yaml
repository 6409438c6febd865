# It covers SEC-4.
about: A signaling service and a fifth of the peers swap connection fingerprints. No node may accept a swapped fingerprint.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005, nat: {full_cone: 0.15, restricted: 0.15, port_restricted: 0.45, symmetric: 0.13, udp_blocked: 0.03}}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: signaling, count: 1, liar: {kind: interceptor}, signaling: true}
  - {name: standby, count: 1, signaling: true}
  - {name: relays, count: 2, relay: {}}
  - {name: liars, share: 0.2, role: member, device: laptop, liar: {kind: interceptor}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
faults:
  - {kind: power-loss, groups: [standby], begin: 5s, end: 12s, restart: {least: 7s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
