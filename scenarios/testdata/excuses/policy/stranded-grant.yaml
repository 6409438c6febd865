# Ann is cut off for good before she signs a grant, so the timekeeper never learns that it has an end to attest.
duration: 12s
charters: [{space: project, timekeepers: [server]}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
faults: [{kind: offline, groups: [ann], begin: 2s, lasting: true}]
steps:
  - {at: 4s, by: ann, do: grant, with: {who: bob, role: member, until: 6s}, reply: accepted}
  - {by: cat, do: create_channel, with: {name: hall}, reply: accepted}
