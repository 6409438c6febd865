# This scenario models Byzantine relays as network faults: a relay sees only DTLS records, and can do no more to them than the network can.
# It covers NET-3, SEC-1, SEC-2.
about: >-
  One relay corrupts a third of its packets and another drops most. Relays must see only ciphertext, nodes must reject altered data, and
  traffic must find other paths.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005, nat: {full_cone: 0.15, restricted: 0.15, port_restricted: 0.45, symmetric: 0.13, udp_blocked: 0.03}}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: signaling, count: 1, signaling: true}
  - {name: standby, count: 1, signaling: true}
  - {name: relays, count: 2, relay: {}}
  - {name: tampering, count: 1, relay: {}}
  - {name: dropping, count: 1, relay: {}}
work:
  - {kind: chat, authors: 6, canaries: true}
  - {kind: graph, groups: [people], authors: 6, canaries: true}
faults:
  - {kind: corrupt, groups: [tampering], begin: 1s, corrupt: 0.33}
  - {kind: lossy, groups: [dropping], begin: 1s, loss: 0.8}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, sealed: shared}
