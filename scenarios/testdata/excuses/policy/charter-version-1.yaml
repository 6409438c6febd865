# Under charter version 1 a renewal covers only the writes that follow it. Bob's write crosses the renewal and the end of his grant.
duration: 14s
charters: [{space: project, version: 1}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: grant, with: {who: bob, role: member, epoch: 1}}
  - {at: 5s, by: bob, do: cut}
  - {by: bob, do: create_channel, with: {name: mine}, reply: accepted}
  - {by: ann, do: grant, with: {who: bob, role: member, epoch: 2}}
  - {by: ann, do: begin_epoch, with: {epoch: 1}}
  - {do: heal}
