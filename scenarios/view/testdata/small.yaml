# Four users write. A guest signs operations without the right, and reports none of them.
duration: 3s
sample: 1s
network: {kind: fixed, latency: 20ms}
spaces: [project]
groups:
  - {name: owners, count: 1, all: true, role: owner}
  - {name: people, count: 3, all: true, role: member}
  - {name: guests, count: 1, all: true, role: guest, liar: {kind: trespasser}}
work:
  - {kind: graph, groups: [owners, people], operations: 8}
faults:
  - {kind: partition, share: 0.5, begin: 2s, end: 2500ms}
  - {kind: tab-crash, groups: [owners], begin: 2600ms, end: 2900ms, times: 1, restart: 300ms}
