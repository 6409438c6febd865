# Two users rewrite one restored text, and a reader on v0.4 sees both copies before their withdrawal.
duration: 85s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: reader, count: 1, role: member, build: v0.4}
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
  - {at: 63s, by: reader, do: view_document, with: {document: $d}}
