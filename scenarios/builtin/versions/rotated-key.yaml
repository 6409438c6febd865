about: >-
  The signing key is rotated twice, and a thief then signs with the retired one. Hosts that slept through both rotations must catch up, and
  all must refuse the thief.
# The group "people", which grows with the run, begins with this build's release 3, which costs a tenth of a real release.
nodes: 16
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, kernel: 3, all: true, role: owner}
  - {name: deployed, count: 4, build: v0.1, role: member}
  - {name: people, kernel: 3, role: member}
  - {name: sleepers, count: 2, kernel: 3, role: member}
work:
  - {kind: chat, groups: [owners, deployed, people], operations: 80, channels: 2}
faults:
  - {kind: tab-crash, groups: [sleepers], begin: 1s, end: 10s, restart: {least: 8s}}
  - {kind: bad-hosting, groups: [deployed, people, sleepers], begin: 11s, end: 16s, serves: retired-key}
  - {kind: bad-hosting, share: 1.0, begin: 16s, end: 22s, serves: hijacked-rotation}
  - {kind: tab-crash, share: 1.0, begin: 18s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
rollout: {publish: [{at: 3s, rotate_key: true}, {at: 6s, rotate_key: true}, {at: 12s, release: newest}]}
