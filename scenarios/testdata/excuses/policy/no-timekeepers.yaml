# The only timekeeper is cut off for good, so nobody attests the end of Bob's grant.
duration: 12s
charters: [{space: project, timekeepers: [server]}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 2, role: member}
  - {name: server, count: 1, beacon: true}
faults: [{kind: offline, groups: [server], begin: 2s, lasting: true}]
steps:
  - {at: 4s, by: ann, do: grant, with: {who: bob, role: member, until: 6s}, reply: accepted}
  - {by: ann, do: create_channel, with: {name: hall}, reply: accepted}
