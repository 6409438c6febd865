# This scenario links every host to the relays alone, so each operation of a new node crosses an old one. The hosts that go offline catch up
# in packs, and the relays that crash serve what they have read from their disks.
# It covers VER-4, I26.
about: >-
  New nodes reach each other only through nodes of the real old release. Those must store and forward operation kinds and fields that they
  do not know.
nodes: 14
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: relays, count: 3, build: v0.1, role: member}
  - {name: owners, count: 2, all: true, role: owner}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: people, role: member}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: later-release}}
work:
  - {kind: chat, groups: [owners, people, relays], authors: 10, operations: 30}
  - {kind: compute, givers: [owners], tasks: 5, commit_reveal: true}
  - {kind: tasks, requesters: [owners], tasks: 4}
faults:
  - {kind: offline, groups: [people], begin: 5s, end: 11s}
  - {kind: tab-crash, groups: [relays], begin: 8s, end: 15s, restart: {least: 300ms, most: 1s}}
edges: [[relays, relays], [relays, owners], [relays, workers], [relays, people], [relays, liars]]
