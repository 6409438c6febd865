# Right: a reader never sees two rewrites of one text, although they arrive before their withdrawal.
duration: 85s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: reader, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: bob, do: create_document, with: {title: Recipe, content: two eggs}, as: d}
  - {by: bob, do: apply_block_op, with: {document: $d, block: $d.2, op: annotate, at: 4, length: 4, mark: bold}}
  - {at: 5s, by: bob, do: delete_document, with: {document: $d}, reply: final}
  - {at: 12s, by: bob, do: cut}
  - {at: 12s, by: ann, do: cut}
  - {at: 15s, by: bob, do: restore_element, with: {element: $d}}
  - {by: ann, do: restore_element, with: {element: $d}}
  - {at: 60s, do: heal}
  - {at: 63s, by: reader, do: view_document, with: {document: $d}, as: early}
  - {by: reader, do: apply_block_op, with: {document: $d, block: $d.2, op: type, at: 4, text: "large "}}
assert:
  - {step: early, field: blocks.text, equals: [two eggs]}
  - {never: 60s..end, groups: [reader], view: view_document, with: {document: $d}, matches: eggs.*eggs}
  - {groups: [ann, bob, reader], view: view_document, with: {document: $d}, field: blocks.text, equals: [two large eggs]}
