about: Bob's full disk takes his withdrawal of consent, but neither its parent nor the record of his refusal. After a crash he
  gets Ann's task before that parent, and must not run it.
duration: 14s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member}
work:
  - {kind: broadcasts, groups: [cat], operations: 1, bytes: 4000, begin: 3s}
faults:
  - {kind: offline, groups: [ann], begin: 2800ms, end: 6500ms}
  - {kind: offline, groups: [cat], begin: 4500ms, end: 13s}
  - {kind: full-disk, groups: [bob], room: 420, begin: 2900ms, end: 6500ms}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {at: 5s, by: bob, do: consent, with: {on: false}}
  - {at: 6s, by: bob, do: crash}
  - {at: 6100ms, by: ann, do: submit_task, with: {kernel: histogram.u32, quorum: 1, workers: 1, input: '020000000100000007000000'}, reply: any}
  - {at: 7s, by: bob, do: restart}
