# It covers SEC-4, VER-4.
about: >-
  Attackers try to downgrade the protocol. A signaling service and some peers fail dials and replay descriptions from before an upgrade.
  Honest nodes must still use the highest protocol that both speak.
nodes: 20
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005, nat: {full_cone: 0.15, restricted: 0.15, port_restricted: 0.45, symmetric: 0.13, udp_blocked: 0.03}}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: signaling, count: 1, liar: {kind: downgrader}, signaling: true}
  - {name: standby, count: 1, signaling: true}
  - {name: relays, count: 2, relay: {}}
  - {name: upgraders, count: 3, then: newest, build: v0.1, role: member}
  - {name: liars, count: 2, all: true, role: member, liar: {kind: downgrader}}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
faults:
  - {kind: power-loss, groups: [standby], begin: 3s, end: 11s, restart: {least: 8s}}
  - {kind: tab-crash, groups: [upgraders], begin: 5s, end: 8s, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
