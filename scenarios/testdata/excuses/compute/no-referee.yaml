# The strategy needs a validator, and the space has none.
duration: 12s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
steps:
  - {by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], verify: validator, deadline: 4s}, reply: any}
