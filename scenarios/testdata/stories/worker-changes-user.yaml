# Right: two devices that answer a task as one user are one vote, whoever offered them.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
steps:
  - {at: 2s, by: bob, do: consent, with: {on: true}}
  - {by: cat, do: consent, with: {on: true}}
  - {by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000004000000", quorum: 2, workers: 2}}
  - {by: cat, do: sign_in, with: {seed: bob}}
  - {by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000005000000", quorum: 2, workers: 2}, reply: any}
