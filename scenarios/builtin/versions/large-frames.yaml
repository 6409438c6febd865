# Frames above 64 KiB are of two sorts: pages of a space that the group "readers" fetches, and large operations that are sent together after
# waiting behind a slow uplink.
# It covers VER-4, I16.
about: >-
  New and old releases exchange large operations. Their links are slow, and tabs crash. No message on a link of protocol 4 may be above 64
  KiB.
nodes: 16
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005, bandwidth: true}
spaces: [project, lobby]
groups:
  - {name: people, spaces: [project], role: owner}
  - {name: mobile, count: 3, spaces: [project], role: member}
  - {name: readers, count: 3, spaces: [lobby], role: owner}
  - {name: old, count: 3, build: v0.1, spaces: [project], role: member}
work:
  - {kind: chat, groups: [people, mobile], operations: 40}
  - {kind: broadcasts, groups: [people], operations: 24, bytes: 24576}
  - {kind: across, groups: [readers], operations: 12}
faults:
  - {kind: slow, groups: [mobile], begin: 2s, end: 8s, bandwidth: 512000.0}
  - {kind: tab-crash, groups: [mobile], begin: 4s, end: 8s, restart: {least: 200ms, most: 1s}}
node: {shelf: 2097152}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
