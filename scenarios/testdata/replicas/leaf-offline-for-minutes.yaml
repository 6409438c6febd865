# Right: a leaf that is offline for eight minutes owes nothing meanwhile, although its contacts have operations that it lacks.
duration: 20s
gaps: [{at: 13s, length: 8m}]
node: {receipts: 1, contacts: ann}
groups:
  - {name: phone, count: 1, role: owner, leaf: true}
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: member}
faults:
  - {kind: offline, groups: [phone], begin: 8s, end: 14s}
steps:
  - {at: 10s, by: ann, do: create_channel, with: {name: hall}}
