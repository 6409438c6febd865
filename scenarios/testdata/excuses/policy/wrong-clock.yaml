# The only timekeeper's clock is set back by an hour, so nobody attests the end of Bob's grant.
duration: 12s
charters: [{space: project, timekeepers: [server]}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 2, role: member}
  - {name: server, count: 1, beacon: true}
faults: [{kind: clock-jump, groups: [server], begin: 2s, end: 3s, least: 1h, most: 1h, back: 1}]
steps:
  - {at: 4s, by: ann, do: grant, with: {who: bob, role: member, until: 6s}, reply: accepted}
  - {by: ann, do: create_channel, with: {name: hall}, reply: accepted}
