about: >-
  The static host serves a poisoned artefact and forged manifests. Byzantine peers do the same. Some disks damage the staged artefact. No
  host may start any of it.
# The group "people", which grows with the run, begins with this build's release 3, which costs a tenth of a real release.
nodes: 16
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, kernel: 3, all: true, role: owner}
  - {name: deployed, count: 4, build: v0.1, role: member}
  - {name: people, kernel: 3, role: member}
  - {name: poisoners, count: 2, role: member, liar: {kind: poisoner}}
  - {name: forgers, count: 1, role: member, liar: {kind: poisoner, manifests: true}}
work:
  - {kind: chat, operations: 80, channels: 2}
faults:
  - {kind: bad-hosting, groups: [owners], end: 8s, serves: poisoned-artefact}
  - {kind: bad-hosting, groups: [deployed, people], end: 22s, serves: poisoned-artefact}
  - {kind: bad-hosting, groups: [owners, deployed, people], begin: 6s, end: 12s, serves: wrong-key}
  - {kind: bad-hosting, groups: [owners, deployed, people], begin: 12s, end: 18s, serves: forged-rotation}
  - {kind: tab-crash, groups: [owners, deployed, people], begin: 5s, times: 2, restart: {least: 200ms, most: 1s}}
  - {kind: bad-disk, groups: [owners], begin: 22s, end: 26s, records: 1.0, prefix: update/artefact/}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
rollout: {publish: [{at: 2s, release: newest}]}
