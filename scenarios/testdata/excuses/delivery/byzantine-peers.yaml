# A phone's backlog cannot drain, since one of its operations was lost with its author's disk. Byzantine peers keep pushing the others.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1, role: member, down: 256 kbit/s}
  - {name: liars, count: 4, role: member, liar: {kind: replayer}}
work: [{kind: broadcasts, groups: [ann], operations: 5, begin: 3s, every: 200ms, bytes: 8000}]
faults:
  - {kind: offline, groups: [phone, bob], begin: 2s, end: 7s}
  - {kind: lost-disk, groups: [bob], begin: 5s, end: 7s}
steps:
  - {at: 4s, by: bob, do: create_channel, with: {name: hall}}
