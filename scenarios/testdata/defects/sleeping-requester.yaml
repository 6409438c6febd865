# A requester sleeps through a task's deadline. Up to v0.4, it ends the task a minute after it wakes.
duration: 200s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: rest, count: 2, role: member}
faults:
  - {kind: sleep, groups: [ann], begin: 5s, end: 126s, least: 120s}
steps:
  - {at: 3s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], deadline: 60s}, as: task, reply: deadline}
