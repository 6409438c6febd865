# Right: the trash stays while the only beacon's clock is six weeks ahead, and then six weeks behind.
duration: 50s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: server, count: 1, beacon: true}
faults:
  - {kind: clock-jump, groups: [server], begin: 19s, end: 20s, least: 1000h, most: 1000h}
  - {kind: clock-jump, groups: [server], begin: 34s, end: 35s, least: 2000h, most: 2000h, back: 1}
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Annual report, content: a year of work}, as: doc, reply: final}
  - {at: 6s, by: ann, do: delete_document, with: {document: $doc}, reply: final}
  - {at: 25s, by: ann, do: create_channel, with: {name: hall}, reply: final}
  - {at: 30s, by: ann, do: view_trash}
  - {at: 40s, by: ann, do: create_channel, with: {name: yard}, reply: final}
  - {at: 45s, by: ann, do: view_trash}
