# This scenario has most clients edit one text over links with 20% loss, and samples node state over a hundred times meanwhile.
# It covers VM-3, VM-5, VM-7, APP-EDITOR.
about: Fifty clients edit one text under 20% loss, two partitions and crashes. All must see the same text in the end.
nodes: 60
duration: 2m
sample: 1s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: typing, groups: [people], authors: 50, edits: 900, watch: true}
  - {kind: outline, groups: [people], authors: 12, operations: 100}
  - {kind: chat, authors: 12, operations: 60, watch: true}
faults:
  - {kind: lossy, share: 1.0, begin: 2s, end: 1m58s, loss: 0.2}
  - {kind: partition, share: 0.4, begin: 15s, end: 35s}
  - {kind: partition, share: 0.5, begin: 1m10s, end: 1m32s}
  - {kind: tab-crash, begin: 4s, end: 1m56s, restart: {least: 500ms, most: 4s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
