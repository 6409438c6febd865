# Peers whose disks stay full give no receipt, so a phone sends its backlog again and again. It would only name larger operations.
duration: 2m
groups:
  - {name: ann, count: 1, role: owner}
  - {name: phone, count: 1, role: member, up: 128 kbit/s, down: 128 kbit/s}
  - {name: full, count: 3, role: member}
work: [{kind: broadcasts, groups: [phone], operations: 20, begin: 5s, every: 100ms, bytes: 600}]
faults:
  - {kind: full-disk, groups: [full], begin: 3s, lasting: true}
  - {kind: offline, groups: [phone], begin: 4s, end: 10s}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}}
