# Right: a paragraph whose deletion is undone offline within the retention keeps its text.
duration: 100s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: bob, do: create_document, with: {title: Annual report, content: a year of work}, as: d}
  - {by: bob, do: apply_block_op, with: {document: $d, block: $d.2, op: type, at: 0, length: 14}, reply: final}
  - {at: 18s, by: bob, do: cut}
  - {at: 20s, by: bob, do: undo_edit, with: {document: $d}}
  - {at: 60s, do: heal}
assert:
  - {groups: [ann, bob], view: view_document, with: {document: $d}, field: blocks.text, equals: [a year of work]}
