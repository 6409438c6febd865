# Ann forces a checkpoint in an idle space, whose beacon of v0.4 does not continue it.
duration: 40s
placements: [{space: project, on: [old], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: old, count: 1, beacon: true, build: v0.4}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall, reply: final}
  - {at: 10s, by: ann, do: force_checkpoint}
