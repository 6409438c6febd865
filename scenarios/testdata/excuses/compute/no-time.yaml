# The deadline is shorter than one lease, and the first worker is down.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
  - {name: dan, count: 1, role: member, device: laptop}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {by: cat, do: consent, with: {on: true}}
  - {by: cat, do: set_terms}
  - {by: dan, do: consent, with: {on: true}}
  - {by: dan, do: set_terms}
  - {at: 7s, by: bob, do: crash}
  - {at: 8s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 0], quorum: 1, deadline: 500ms}, reply: any}
  - {at: 8s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 1], quorum: 1, deadline: 500ms}, reply: any}
  - {at: 8s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2], quorum: 1, deadline: 500ms}, reply: any}
  - {at: 8s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 3], quorum: 1, deadline: 500ms}, reply: any}
  - {at: 8s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 4], quorum: 1, deadline: 500ms}, reply: any}
  - {at: 8s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 5], quorum: 1, deadline: 500ms}, reply: any}
  - {at: 10s, by: bob, do: restart}
