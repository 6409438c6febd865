# A user signs in and writes while the last user's writes are being saved. Writes do not wait, so the new one cannot follow them.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
faults: [{kind: stalled-disk, groups: [ann], begin: 5s, end: 12s}]
steps:
  - {at: 6s, by: ann, do: create_channel, with: {name: hall}}
  - {at: 6.5s, by: ann, do: create_channel, with: {name: yard}}
  - {at: 7s, by: ann, do: sign_in, with: {seed: bob}}
  - {at: 8s, by: ann, do: create_channel, with: {name: den}}
