about: Three beacons certify one checkpoint for a write that asks for it, and later another.
duration: 6s
network: {latency: 20ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: servers, count: 3, beacon: true}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, reply: [final, any]}
  - {at: 5s, by: ann, do: create_channel, with: {name: yard}, reply: [final, any]}
