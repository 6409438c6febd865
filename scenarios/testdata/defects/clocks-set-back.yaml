# Both beacons' clocks are set back. The one of v0.4 approves only a time that goes back, and the other must yield to it.
duration: 40s
placements: [{space: project, on: [old, new], beacons: 2}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: old, count: 1, beacon: true, build: v0.4}
  - {name: new, count: 1, beacon: true}
faults:
  - {kind: clock-jump, groups: [old, new], begin: 9s, end: 10s, least: 1000h, most: 1000h, back: 1}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, reply: final}
  - {at: 15s, by: ann, do: create_channel, with: {name: yard}, reply: final}
