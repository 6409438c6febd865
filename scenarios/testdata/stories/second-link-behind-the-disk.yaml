# Right: a device may deny a second link while its first still waits for the disk.
duration: 20s
sample: 2s
charters: [{space: project, delegation: true}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: phone, count: 1}
faults: [{kind: stalled-disk, groups: [phone], begin: 6s, end: 16s, count: 1, length: 9s}]
steps:
  - {by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {by: cat, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 8s, by: phone, do: accept_link, with: {user: bob}}
  - {at: 9s, by: phone, do: accept_link, with: {user: cat}, reply: denied}
