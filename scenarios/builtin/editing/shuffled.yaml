# This scenario delays most packets for much longer than the time between two keystrokes, so operations arrive before their causal
# dependencies. Its spaces are so small that every member writes, which lets operations become stable; the guests never write.
# It covers VM-4, VM-5, APP-EDITOR.
about: >-
  Eight small groups each edit a text while most packets are reordered. Nine packets in ten are delayed by up to 2 s. Texts, cursors and the
  set of operations seen by all must agree.
nodes: 48
network: {jitter: 0.2, loss: 0.005}
spaces: [home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8]
groups:
  - {name: owners, count: 8, role: owner}
  - {name: people, role: member}
  - {name: readers, count: 8, role: guest}
work:
  - {kind: typing, edits: 640, presence: true}
faults:
  - {kind: reorder, share: 1.0, begin: 3s, end: 28s, reorder: 0.9, hold: 2s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
