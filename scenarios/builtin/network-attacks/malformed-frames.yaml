# With beacons and a signaling service, nodes handle every class of frame.
# It covers SEC-2, I16.
about: Byzantine peers send truncated, oversized and unsolicited frames. Nodes must drop them and keep working.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005, nat: {full_cone: 0.15, restricted: 0.15, port_restricted: 0.45, symmetric: 0.13, udp_blocked: 0.03}}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: signaling, count: 1, signaling: true}
  - {name: standby, count: 1, signaling: true}
  - {name: relays, count: 2, relay: {}}
  - {name: liars, count: 3, all: true, role: member, liar: {kind: misfit, frames: true}}
work:
  - {kind: chat, authors: 20, operations: 40}
  - {kind: quorum, groups: [people], authors: 12, operations: 120, reads: 0.6}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others]}
