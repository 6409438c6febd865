# The worker's user is removed after consenting, and can sign no result.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {by: cat, do: consent, with: {on: true}}
  - {at: 4s, by: ann, do: revoke, with: {who: [bob]}}
  - {at: 6s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000004000000", quorum: 2, workers: 2}, reply: any}
