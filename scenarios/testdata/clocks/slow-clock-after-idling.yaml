# Right: a deletion is not dated back to the last checkpoint, which is older than the retention, while one clock of two is slow.
duration: 130s
charters: [{space: project, retention: 50s}]
placements: [{space: project, on: [one, two, three]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: one, count: 1, beacon: true}
  - {name: two, count: 1, beacon: true}
  - {name: three, count: 1, beacon: true}
faults:
  - {kind: clock-jump, groups: [one], begin: 9s, end: 10s, least: 1000h, most: 1000h, back: 1}
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Annual report, content: a year of work}, as: doc, reply: final}
  - {at: 70s, by: one, do: crash}
  - {at: 70s, by: two, do: crash}
  - {at: 70s, by: three, do: crash}
  - {at: 72s, by: one, do: restart}
  - {at: 72s, by: two, do: restart}
  - {at: 85s, by: ann, do: delete_document, with: {document: $doc}, reply: final}
  - {at: 100s, by: three, do: restart}
  - {at: 108s, by: ann, do: create_channel, with: {name: hall}, reply: final}
  - {at: 112s, by: ann, do: create_channel, with: {name: yard}, reply: final}
  - {at: 118s, by: ann, do: view_trash}
