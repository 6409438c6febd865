about: The static host fails for every host, first with the manifest and then with the artefact, and recovers.
nodes: 6
duration: 40s
groups:
  - {name: people, kernel: 3, role: owner}
work:
  - {kind: chat, operations: 6}
rollout:
  publish:
    - {at: 2s, release: 5, percent: 100}
faults:
  - {kind: bad-hosting, groups: [people], serves: nothing, begin: 0s, end: 8s}
  - {kind: bad-hosting, groups: [people], serves: poisoned-artefact, begin: 8s, end: 20s}
  - {kind: tab-crash, share: 1, begin: 38s, restart: {least: 200ms, most: 500ms}}
