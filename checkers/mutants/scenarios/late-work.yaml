about: What Bob wrote offline reaches a deleted document after its retention.
duration: 240s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 180s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: cat, do: create_document, with: {title: Annual report}, as: d}
  - {at: 5s, by: bob, do: cut}
  - {at: 6s, by: bob, do: apply_block_op, with: {document: $d, block: $d.2, op: type, text: a month of field notes}, reply: final}
  - {at: 8s, by: cat, do: delete_document, with: {document: $d}, reply: final}
  - {at: 220s, do: heal}
  - {at: 238s, by: ann, do: view_trash}
