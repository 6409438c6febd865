# The worker's user shares a tenth of the time, so the second task waits for the end of a rest.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms, with: {share: 10}}
  - {at: 5s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000004000000", quorum: 1, workers: 1}, reply: any}
  - {at: 5s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000005000000", quorum: 1, workers: 1}, reply: any}
