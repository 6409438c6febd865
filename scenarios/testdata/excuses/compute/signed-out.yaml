# Another user signs in at the requester, so the node can neither ask workers for the first nor show the outcome.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], deadline: 4s}, reply: any}
  - {at: 6s, by: ann, do: sign_in, with: {seed: bob}}
