about: This build is rolled out in three stages while tabs crash and lose power. Each host must upgrade with its cohort, and lose nothing.
# The group "people", which grows with the run, begins with this build's release 3, which costs a tenth of a real release.
nodes: 30
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, kernel: 3, all: true, role: owner}
  - {name: deployed, count: 8, build: v0.1, role: member}
  - {name: people, kernel: 3, role: member}
work:
  - {kind: chat, operations: 80, channels: 2}
faults:
  - {kind: tab-crash, share: 1.0, begin: 3s, end: 21s, times: 1, restart: {least: 200ms, most: 1s}}
  - {kind: power-loss, share: 0.2, begin: 2s, end: 21s, times: 3, restart: {least: 500ms, most: 2s}}
  - {kind: tab-crash, share: 1.0, begin: 21s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
rollout: {publish: [{at: 2s, release: newest, percent: 20}, {at: 9s, percent: 50}, {at: 16s, percent: 100}]}
