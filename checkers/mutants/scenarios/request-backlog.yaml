about: A Byzantine member keeps requesting a long log over a slow link. The requests that wait for credit must stay capped.
duration: 20s
sample: 2s
network: {latency: 20ms}
groups:
  - {name: people, count: 3, role: owner}
  - {name: liar, count: 1, role: member, liar: {kind: flooder, backlog: true}}
work:
  - {kind: chat, operations: 1700, until: 8s}
faults:
  - {kind: slow, groups: [liar], bandwidth: 400000, begin: 9s}
