# Right: Ann's departure is final. The owner whom her old tab appoints can neither force a checkpoint nor move the space.
duration: 60s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: owner}
  - {name: eve, count: 1, role: member}
  - {name: tab, count: 1}
  - {name: server, count: 1, beacon: true}
  - {name: home, count: 1, beacon: true}
  - {name: attic, count: 1, beacon: true}
faults:
  - {kind: partition, groups: [eve, tab, home, attic], begin: 4s, end: 25s}
  - {kind: tab-crash, groups: [home, attic], begin: 45s, end: 46s, lasting: true}
steps:
  - {at: 2s, by: tab, do: sign_in, with: {seed: ann}}
  - {at: 6s, by: ann, do: revoke, with: {who: ann}, reply: final}
  - {at: 10s, by: tab, do: grant, with: {who: eve, role: owner}, reply: accepted}
  - {at: 14s, by: eve, do: force_checkpoint, with: {beacons: [home]}, reply: accepted}
  - {at: 18s, by: eve, do: place_space, with: {beacons: [attic], acks: 1}, reply: accepted}
  - {at: 50s, by: bob, do: create_channel, with: {name: hall}, reply: final}
assert:
  - {name: no-owner, groups: [eve], view: view_access, field: role, equals: member}
