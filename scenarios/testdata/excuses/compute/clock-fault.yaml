# A deadline must outlast restarts, so it follows the wall clock, which jumps.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
faults:
  - {kind: clock-skew, groups: [ann], most: 4s, begin: 4s, end: 15s}
steps:
  - {at: 3s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], deadline: 6s}, reply: any}
  - {at: 5s, by: ann, do: crash}
  - {at: 6s, by: ann, do: restart}
