# It covers SEC-5, I17.
about: Byzantine peers try to eclipse two nodes while Sybils displace their peers. The two must still send and receive operations.
nodes: 60
duration: 25s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: victims, count: 2, role: member}
  - {name: liars, share: 0.15, device: laptop, liar: {kind: eclipser, of: victims}}
  - {name: ring, share: 0.15, device: laptop, liar: {kind: sybil, of: people}}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: chat, groups: [victims], operations: 10}
faults:
  - {kind: tab-crash, groups: [victims], begin: 4s, end: 8s, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
