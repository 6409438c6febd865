# Right: only his ownership protects Bob from Cat's removal, so nothing is signed behind his resignation.
duration: 20s
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: admin}
faults: [{kind: stalled-disk, groups: [bob], begin: 9s, end: 12s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: ann, do: grant, with: {who: bob, role: owner}}
  - {at: 4s, by: cat, do: revoke, with: {who: bob}}
  - {at: 10s, by: bob, do: demote, with: {who: bob, role: admin}}
  - {at: 11s, by: bob, do: send_message, with: {channel: $hall, text: still here}, reply: denied}
