# The input is malformed, so no worker can give a result.
duration: 50s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {at: 4s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "01", quorum: 1, workers: 1}, reply: any}
