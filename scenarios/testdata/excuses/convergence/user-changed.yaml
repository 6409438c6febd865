# A write waits for a revocation to be saved. By then another user has signed in, whose key must not sign it.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
faults: [{kind: stalled-disk, groups: [ann], begin: 5s, end: 12s}]
steps:
  - {at: 6s, by: ann, do: revoke, with: {who: bob}}
  - {at: 7s, by: ann, do: create_channel, with: {name: hall}, reply: denied}
  - {at: 8s, by: ann, do: sign_in, with: {seed: cat}}
