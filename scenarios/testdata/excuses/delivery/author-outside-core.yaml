# What a host writes after it has gone offline for good reaches nobody.
duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: members, count: 3, role: member}
  - {name: bob, count: 1, role: member}
faults: [{kind: offline, groups: [bob], begin: 2s, lasting: true}]
steps:
  - {at: 4s, by: bob, do: create_channel, with: {name: hall}}
