# Ann replaces a lost server by force. Bob's node of v0.4 goes on waiting for it.
duration: 40s
placements: [{space: project, on: [old], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, build: v0.4}
  - {name: old, count: 1, beacon: true}
  - {name: new, count: 1, beacon: true}
faults:
  - {kind: tab-crash, groups: [old], begin: 5s, end: 6s, lasting: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall, reply: final}
  - {at: 10s, by: ann, do: force_checkpoint, with: {beacons: [new]}, reply: final}
  - {at: 20s, by: bob, do: send_message, with: {channel: $hall, text: we are back}, reply: accepted}
