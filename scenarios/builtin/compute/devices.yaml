# This scenario has colluders lose their disks repeatedly and return as new devices of the same users. Two users are one short of the quorum
# of 3, however many devices they have.
# It covers SEC-3, I23.
about: Workers, colluders included, lose their disks and return with new keys. One user's devices must not count as several votes.
nodes: 24
duration: 40s
sample: 10s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 4, role: member, device: laptop}
  - {name: liars, count: 2, role: member, device: laptop, liar: {kind: colluder}}
work:
  - {kind: chat, groups: [owners, people], authors: 6, operations: 40}
  - {kind: compute, lenders: [lenders, liars], givers: [owners, people], tasks: 60, quorum: 3, workers: 4}
faults:
  - {kind: lost-disk, begin: 4s, end: 38s, times: 24, at_once: 1, restart: {least: 200ms, most: 500ms}}
