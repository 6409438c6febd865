about: >-
  This build becomes the minimum after a grace period, with wrong clocks. Hosts that have not restarted by then must tell their users why,
  and lose nothing. A host without a launcher is refused for good.
# The group "people", which grows with the run, begins with this build's release 3, which costs a tenth of a real release.
nodes: 16
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, kernel: 3, all: true, role: owner}
  - {name: deployed, count: 4, build: v0.1, role: member}
  - {name: people, kernel: 3, role: member}
  - {name: straggler, count: 1, build: v0.1, role: member}
  - {name: abandoned, count: 1, kernel: 3, role: member}
work:
  - {kind: chat, groups: [owners, deployed, people], operations: 80, channels: 2}
faults:
  - {kind: clock-skew, share: 0.5, end: 20s, most: 1h}
  - {kind: tab-crash, groups: [owners, people], begin: 5s, end: 11s, times: 1, restart: {least: 200ms, most: 1s}}
  - {kind: tab-crash, groups: [owners, people], begin: 15s, end: 21s, times: 1, restart: {least: 200ms, most: 1s}}
  - {kind: tab-crash, groups: [deployed, straggler], begin: 25s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
steps:
  - {at: 11s, by: straggler, do: graph_create, with: {type: Note}}
  - {at: 17s, by: straggler, do: graph_create, with: {type: Note}, reply: [outdated]}
  - {at: 18s, by: straggler, do: export_space}
rollout: {groups: [owners, deployed, people, straggler], publish: [{at: 1s, release: newest}, {at: 4s, minimum: newest, grace: 8s}]}
