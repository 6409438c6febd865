# Beacons of v0.4 whose disks take six seconds for a commit certify nothing.
duration: 400s
disk: {strict: 6s}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: servers, count: 3, beacon: true, build: v0.4}
steps:
  - {at: 30s, by: ann, do: create_channel, with: {name: hall}}
