# Tasks with the same input yield the same known answer twice, so a probe repeats a job that the worker has had.
duration: 25s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {by: cat, do: consent, with: {on: true}}
  - {by: cat, do: set_terms}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], verify: spot-check, audit: 1000}, reply: any}
  - {at: 7s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], verify: spot-check, audit: 1000}, reply: any}
  - {at: 8s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], verify: spot-check, audit: 1000}, reply: any}
  - {at: 9s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], verify: spot-check, audit: 1000}, reply: any}
  - {at: 10s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], verify: spot-check, audit: 1000}, reply: any}
  - {at: 11s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], verify: spot-check, audit: 1000}, reply: any}
