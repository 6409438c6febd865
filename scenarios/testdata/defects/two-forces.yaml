# Ann's node of v0.4 signs a force while another is being saved, and then refuses it.
duration: 20s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner, build: v0.4}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
faults: [{kind: stalled-disk, groups: [ann], begin: 9s, end: 12s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, reply: final}
  - {at: 10s, by: ann, do: force_checkpoint, reply: any}
  - {at: 10.001s, by: ann, do: force_checkpoint, reply: any}
