# Cat renews Bob's grant in time, but offline. A checkpoint invalidates his write before the renewal arrives, and that is final.
duration: 24s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 1, role: admin}
  - {name: server, count: 1, beacon: true}
steps:
  - {by: ann, do: grant, with: {who: bob, role: member, epoch: 1}}
  - {at: 5s, by: cat, do: cut}
  - {by: cat, do: grant, with: {who: bob, role: member, epoch: 2}, reply: accepted}
  - {at: 8s, by: ann, do: begin_epoch, with: {epoch: 1}}
  - {at: 8s, by: bob, do: create_channel, with: {name: mine}, reply: invalidated}
  - {at: 18s, do: heal}
