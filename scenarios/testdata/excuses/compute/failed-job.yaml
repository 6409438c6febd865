# The worker has lost its device, and can start the task again only after a timeout.
duration: 25s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
faults:
  - {kind: gpu-loss, groups: [bob], begin: 3s, end: 6s}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {at: 4s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000004000000", quorum: 1, workers: 1}, reply: any}
