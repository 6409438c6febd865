# Frames above 64 KiB are of two sorts: pages of a space that the group "readers" fetches, and large operations that are sent together after
# waiting behind a slow uplink.
# It covers SEC-2, I16.
about: >-
  Byzantine peers send bad fragments, and leave megabytes of frames unfinished. Nodes must keep only a limited amount, and still receive
  large frames from others.
nodes: 16
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005, bandwidth: true}
spaces: [project, lobby]
groups:
  - {name: people, spaces: [project], role: owner}
  - {name: mobile, count: 3, spaces: [project], role: member}
  - {name: readers, count: 2, spaces: [lobby], role: owner}
  - {name: liars, count: 5, spaces: [project], role: member, liar: {kind: fragmenter, of: readers}}
work:
  - {kind: chat, groups: [people, mobile], operations: 40}
  - {kind: broadcasts, groups: [people], operations: 24, bytes: 24576}
  - {kind: across, groups: [readers], operations: 12}
faults:
  - {kind: slow, groups: [mobile], begin: 2s, end: 8s, bandwidth: 512000.0}
node: {shelf: 2097152}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
