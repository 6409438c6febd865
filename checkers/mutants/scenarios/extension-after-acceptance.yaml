about: Ann's full disk takes the extension of her task but not its parents. After a crash she accepts bob's result without
  knowing of the extension, which selects cat. Cat gets the acceptance first, and must not run the task.
duration: 22s
durable: 0.5
durable_why: ann crashes behind a partition
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
  - {name: rest, count: 2, role: member}
work:
  - {kind: broadcasts, groups: [cat], operations: 1, bytes: 2000}
faults:
  - {kind: offline, groups: [bob], begin: 1700ms, end: 10s}
  - {kind: full-disk, groups: [ann], room: 1000, begin: 1900ms, end: 9s}
  - {kind: partition, groups: [ann, bob], begin: 6s, end: 21s}
  - {kind: tab-crash, groups: [ann], begin: 8500ms, end: 9600ms}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {at: 1800ms, by: ann, do: submit_task, with: {kernel: histogram.u32, quorum: 1, workers: 1, input: '020000000100000007000000'}, reply: any}
  - {at: 4s, by: cat, do: consent, with: {on: true}}
