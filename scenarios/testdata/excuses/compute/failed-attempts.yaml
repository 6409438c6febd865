# A worker whose device is lost declines, so the requester must ask another.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
faults:
  - {kind: gpu-loss, groups: [bob], begin: 5s, end: 10s}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {by: cat, do: consent, with: {on: true}}
  - {by: cat, do: set_terms}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 0], quorum: 1}, reply: any}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 1], quorum: 1}, reply: any}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2], quorum: 1}, reply: any}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 3], quorum: 1}, reply: any}
