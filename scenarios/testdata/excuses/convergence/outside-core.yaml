# A host that stays offline cannot receive what the others write.
duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: members, count: 3, role: member}
  - {name: bob, count: 1, role: member}
faults: [{kind: offline, groups: [bob], begin: 2s, lasting: true}]
steps:
  - {at: 4s, by: ann, do: create_channel, with: {name: hall}}
