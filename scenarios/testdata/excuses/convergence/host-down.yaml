# A torn step sends a view, and loses the patch of its twin subscription. Few tears fall between the two, so there are many.
duration: 20s
groups:
  - {name: owners, count: 1, role: owner}
  - {name: people, count: 9, role: member}
work: [{kind: apps, groups: [owners, people], operations: 900}]
faults: [{kind: torn-step, groups: [people], begin: 3s, end: 20s, times: 40, restart: {least: 50ms, most: 100ms}}]
