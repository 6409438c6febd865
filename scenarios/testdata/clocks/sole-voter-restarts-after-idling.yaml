# Right: a beacon that starts long after its last checkpoint doubts its clock. It follows a slow author, and erases an hour late.
duration: 145m
placements: [{space: project, on: [server], beacons: 1}]
charters: [{space: project, retention: 70m}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
faults: [{kind: clock-jump, groups: [bob], begin: 19s, end: 20s, least: 10m, most: 10m, back: 1}]
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Annual report, content: a year of work}, as: doc, reply: final}
  - {at: 6s, by: ann, do: delete_document, with: {document: $doc}, reply: final}
  - {at: 64m, by: server, do: crash}
  - {at: 65m, by: server, do: restart}
  - {at: 66m, by: bob, do: create_channel, with: {name: hall}, reply: final}
  - {at: 100m, by: ann, do: view_trash}
