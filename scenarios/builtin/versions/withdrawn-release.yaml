about: >-
  The developer withdraws this build after hosts have run it. The static host replays the old manifest to some. All must return to the
  deployed release.
# The group "people", which grows with the run, begins with this build's release 3, which costs a tenth of a real release.
nodes: 16
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, kernel: 3, all: true, role: owner}
  - {name: deployed, count: 4, build: v0.1, role: member}
  - {name: people, kernel: 3, role: member}
work:
  - {kind: chat, operations: 80, channels: 2}
faults:
  - {kind: tab-crash, share: 1.0, begin: 5s, end: 11s, times: 1, restart: {least: 200ms, most: 1s}}
  - {kind: bad-hosting, groups: [deployed], begin: 11s, end: 28s, serves: stale-manifest}
  - {kind: tab-crash, share: 1.0, begin: 17s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
rollout: {publish: [{at: 1s, release: newest}, {at: 12s, withdraw: newest}]}
