about: >-
  The static host is down for all but two hosts. The others must get the manifest and the artefact from their peers, some of which have no
  launcher.
# The group "people", which grows with the run, begins with this build's release 3, which costs a tenth of a real release.
nodes: 16
duration: 40s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, kernel: 3, all: true, role: owner}
  - {name: deployed, count: 4, build: v0.1, role: member}
  - {name: people, kernel: 3, role: member}
  - {name: fixed, count: 2, build: v0.1, role: member}
work:
  - {kind: chat, groups: [owners, deployed, people], operations: 80, channels: 2}
faults:
  - {kind: bad-hosting, groups: [deployed, people], serves: nothing}
  - {kind: tab-crash, groups: [owners, deployed, people], begin: 33s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
rollout: {groups: [owners, deployed, people], size: 102400, publish: [{at: 2s, release: newest}]}
