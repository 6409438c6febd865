about: >-
  Both signaling services fail, one after the other, while tabs crash. Existing links must survive, neighbours forward connection offers,
  and restarted nodes wait for a service.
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
  - {name: unlucky, share: 0.25, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: chat, groups: [unlucky], operations: 30}
faults:
  - {kind: power-loss, groups: [signaling], begin: 8s, end: 58s, restart: {least: 50s}}
  - {kind: power-loss, groups: [standby], begin: 20s, end: 45s, restart: {least: 25s}}
  - {kind: tab-crash, groups: [unlucky], begin: 10s, end: 58s, restart: {least: 1s, most: 3s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
