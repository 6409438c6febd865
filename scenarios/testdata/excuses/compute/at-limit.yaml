# Ann may have one busy worker. Bob's job of 11 s keeps her at that limit, so her next task fails although Cat is free.
duration: 25s
node: {limits: {tasks_busy_workers: 1}}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: ../../tasks/devices/device-11s.yaml}
  - {name: cat, count: 1, role: member, device: laptop}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {at: 5s, by: ann, do: run_task, with: {name: histogram.u32, input: "020000000100000007000000", quorum: 1, lease: 20s}, reply: any}
  - {at: 7s, by: cat, do: consent, with: {on: true}}
  - {by: cat, do: set_terms}
  - {at: 9s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], quorum: 1, lease: 1s, deadline: 5s}, reply: any}
