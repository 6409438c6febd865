# A host learns that its disk has no room only when the commit fails, after it has signed the operation.
duration: 10s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
faults: [{kind: full-disk, groups: [ann], begin: 3s, end: 8s}]
steps:
  - {at: 5s, by: ann, do: create_channel, with: {name: hall}, reply: denied}
  - {at: 9s, by: ann, do: create_channel, with: {name: yard}}
