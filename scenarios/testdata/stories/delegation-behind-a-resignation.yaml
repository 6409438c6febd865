# Right: a delegation and a recall wait for a resignation that revives a revocation, if their user keeps a role.
duration: 18s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: admin}
  - {name: guest, count: 1}
faults: [{kind: stalled-disk, groups: [bob], begin: 8s, end: 11s}]
steps:
  - {at: 2s, by: cat, do: cut}
  - {at: 3s, by: ann, do: grant, with: {who: bob, role: owner}}
  - {at: 3s, by: cat, do: revoke, with: {who: bob}}
  - {by: cat, do: grant, with: {who: bob, role: member}}
  - {at: 5s, do: heal}
  - {at: 9s, by: bob, do: demote, with: {who: bob, role: admin}}
  - {at: 10s, by: bob, do: delegate, with: {who: guest, role: member}}
  - {at: 10.5s, by: bob, do: recall, with: {who: guest}}
  - {at: 16s, by: guest, do: create_channel, with: {name: hall}, reply: denied}
