# Heads travel on an unreliable channel, and so overtake a handshake that is being retransmitted.
duration: 30s
network: {latency: 40ms, loss: 0.2}
node: {kernel: 2}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: members, count: 7, role: member}
work: [{kind: chat, groups: [ann], operations: 60}]
faults: [{kind: tab-crash, groups: [members], begin: 3s, times: 5, restart: {least: 2s}}]
