about: Ann's private task is computed by Bob.
duration: 7s
network: {latency: 20ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member}
steps:
  - {at: 2s, by: bob, do: consent, with: {on: true}}
  - {at: 2500ms, by: bob, do: set_terms}
  - {at: 4s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], quorum: 1}, as: sum}
  - {at: 6s, by: ann, do: task_status, with: {task: $sum.task}}
