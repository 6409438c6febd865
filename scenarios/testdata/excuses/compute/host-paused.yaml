# The requester's tab is frozen until the task's deadline has passed.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
faults:
  - {kind: frozen-tab, groups: [ann], begin: 6s, end: 11s}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], deadline: 3s}, reply: any}
