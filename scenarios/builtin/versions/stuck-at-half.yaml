about: >-
  A rollout is halted half-way. Hosts that run the new release keep it, those that have only staged it do not start it, and both work
  together.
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
  - {kind: tab-crash, share: 1.0, begin: 6s, end: 12s, times: 1, restart: {least: 200ms, most: 1s}}
  - {kind: tab-crash, share: 1.0, begin: 21s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
rollout: {publish: [{at: 2s, release: newest, percent: 50}, {at: 12s, percent: 100}, {at: 17s, halt: true}]}
