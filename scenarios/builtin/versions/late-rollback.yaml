about: >-
  A rollback comes after some hosts have closed their rollback windows. Those must keep this build, since release 3 cannot read their disks.
# No group runs a real release, which is cheaper where its code does not matter.
nodes: 12
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, kernel: 3, all: true, role: owner}
  - {name: deployed, count: 4, kernel: 3, role: member}
  - {name: people, kernel: 3, role: member}
work:
  - {kind: chat, operations: 80, channels: 2}
faults:
  - {kind: tab-crash, groups: [owners, deployed], begin: 5s, end: 7s, times: 1, restart: {least: 200ms, most: 1s}}
  - {kind: tab-crash, groups: [people], begin: 18s, end: 21s, times: 1, restart: {least: 200ms, most: 1s}}
  - {kind: tab-crash, share: 1.0, begin: 25s, times: 1, restart: {least: 200ms, most: 1s}}
node: {rollback_window: 14s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
rollout: {publish: [{at: 1s, release: newest}, {at: 21s, rollback: "3"}]}
