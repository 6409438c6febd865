# The requester's tab closes before the result, so its client is never shown the output.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {at: 4s, by: bob, do: crash}
  - {at: 5s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000004000000", quorum: 1, workers: 1}, reply: any}
  - {at: 6s, by: ann, do: crash}
  - {at: 7s, by: ann, do: restart}
  - {at: 8s, by: bob, do: restart}
