# The only beacon loses a durable write with its disk, so a departure cannot fetch it. Bob can still leave.
duration: 25s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: server, count: 1, beacon: true}
work: [{kind: membership, leavers: [bob], leave_final: true}] # at 12 to 17 s
faults:
  - {kind: offline, groups: [ann, bob], begin: 5s, end: 10s}
  - {kind: lost-disk, groups: [server], begin: 8s, end: 9s}
steps:
  - {at: 2s, by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 4s, by: phone, do: accept_link, with: {user: bob}}
  - {at: 6s, by: phone, do: create_channel, with: {name: handover}, reply: durable}
  - {at: 7s, by: phone, do: cut}
  - {at: 24s, by: bob, do: create_channel, with: {name: late}, reply: rights}
