about: A requester's tab crashes just after it has confirmed a private task. The task must be resumed.
duration: 8s
network: {latency: 20ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member}
faults:
  - {kind: tab-crash, groups: [ann], begin: 4s, trigger: {after: reply}}
steps:
  - {at: 2s, by: bob, do: consent, with: {on: true}}
  - {at: 2500ms, by: bob, do: set_terms}
  - {at: 4s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], quorum: 1}, as: sum, reply: any}
  - {at: 7s, by: ann, do: task_status, with: {task: $sum.task}, reply: any}
