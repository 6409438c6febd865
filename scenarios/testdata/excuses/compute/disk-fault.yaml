# The requester's disk is full when the task ends, so the outcome cannot be saved.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
faults:
  - {kind: full-disk, groups: [ann], room: 0, begin: 4050ms, end: 10s}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {at: 4s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], quorum: 1}, reply: any}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [4, 5], quorum: 1}, reply: any}
