# It covers SEC-2, I1, I15.
about: >-
  Byzantine peers resend old operations, also under another space's id. No operation may apply twice, and no honest device may be blamed.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [project, guild]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, all: true, role: member}
  - {name: liars, count: 6, all: true, liar: {kind: replayer}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
