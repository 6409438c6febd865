# This scenario restarts tabs whose disks have many pages, and hits them again while they read. The pages are small, so that a short run has
# many.
# It covers NODE-4, VM-7.
about: Tabs restart on disks of many pages. Between two pages they crash, freeze, or have their disk damaged or wiped.
nodes: 16
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: calm, count: 2, role: member}
  - {name: crashed, count: 3, role: member}
  - {name: torn, count: 2, role: member}
  - {name: frozen, count: 2, role: member}
  - {name: damaged, count: 1, role: member}
  - {name: wiped, count: 1, role: member}
work:
  - {kind: graph, groups: [people, calm, crashed, torn, frozen, damaged, wiped], operations: 240, until: 12s}
  - {kind: chat, groups: [owners, calm, crashed, torn, frozen, damaged, wiped], authors: 12, operations: 80}
# A boot reads for about 35 ms, so the faults that follow a restart by a few milliseconds strike between its pages.
faults:
  - {kind: tab-crash, groups: [calm, crashed, torn, frozen, damaged, wiped], begin: 14s, end: 15s, restart: {least: 1s, most: 1s}}
  - {kind: tab-crash, groups: [crashed], begin: 15.002s, end: 16.02s, restart: {least: 1s, most: 1s}}
  - {kind: torn-step, groups: [torn], begin: 15.002s, end: 16.02s, length: 1s, restart: {least: 1s, most: 1s}}
  - {kind: frozen-tab, groups: [frozen], begin: 15.002s, end: 16.02s, least: 1s, most: 1s}
  - {kind: bad-disk, groups: [damaged], begin: 15.002s, end: 16.02s, records: 0.05, restart: {least: 1s, most: 1s}}
  - {kind: lost-disk, begin: 15.002s, end: 16.02s, groups: [wiped], restart: {least: 1s, most: 1s}}
  # These boots read packs.
  - {kind: power-loss, groups: [calm, crashed, torn, frozen, damaged, wiped], begin: 22s, end: 26s, restart: {least: 1s, most: 1s}}
node: {page: 16}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
