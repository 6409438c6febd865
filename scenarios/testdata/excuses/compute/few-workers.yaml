# One worker cannot make a quorum of two.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {at: 4s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000004000000", quorum: 2, workers: 2}, reply: any}
