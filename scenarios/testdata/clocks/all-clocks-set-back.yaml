# Right: after all beacons' clocks are set back, checkpoints go on, their time does not go back, and the retention still ends.
duration: 80s
charters: [{space: project, retention: 15s}]
placements: [{space: project, on: [one, two, three]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: one, count: 1, beacon: true}
  - {name: two, count: 1, beacon: true}
  - {name: three, count: 1, beacon: true}
faults:
  - {kind: clock-jump, groups: [one, two, three], begin: 9s, end: 10s, least: 1000h, most: 1000h, back: 1}
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Annual report, content: a year of work}, as: doc, reply: final}
  - {at: 15s, by: ann, do: create_channel, with: {name: hall}, reply: final}
  - {at: 20s, by: ann, do: delete_document, with: {document: $doc}, reply: final}
  - {at: 30s, by: ann, do: view_trash, as: early}
  - {at: 75s, by: ann, do: view_trash, as: late}
assert:
  - {name: kept, step: early, field: total, equals: 1}
  - {name: emptied, step: late, field: total, equals: 0}
