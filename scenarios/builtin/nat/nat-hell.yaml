about: Two thirds of all node pairs need a relay, and NATs drop their mappings. Peers can be found only through signaling.
nodes: 60
duration: 1m
sample: 5s
network: {jitter: 0.2, loss: 0.005, nat: {restricted: 0.15, port_restricted: 0.3, symmetric: 0.4, udp_blocked: 0.15}}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: signaling, count: 1, signaling: true}
  - {name: standby, count: 1, signaling: true}
  - {name: relays, count: 2, relay: {}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: nat-rebinding, share: 0.4, begin: 10s, end: 55s, times: 2}
node: {strangers: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
