# Right: four equal insertions give one paragraph, although two pairs each saw another of them while editing elsewhere.
duration: 20s
network: {latency: 100ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
faults: [{kind: partition, groups: [ann, bob], begin: 5s, end: 10s}]
steps:
  - {by: ann, do: create_document, with: {title: Notes}, as: d}
  - {by: ann, do: apply_block_op, with: {document: $d, block: $d.2, op: insert, content: '{"type": "paragraph", "content": [{"type": "text", "text": "End"}]}'}, as: end}
  - {at: 6.02s, by: ann, do: view_document, with: {document: $d}}
  - {at: 6.021s, by: ann, do: apply_block_op, with: {document: $d, block: $end, op: insert, content: '{"type": "paragraph"}'}}
  - {at: 6.04s, by: bob, do: view_document, with: {document: $d}}
  - {at: 6.041s, by: bob, do: apply_block_op, with: {document: $d, block: $end, op: insert, content: '{"type": "paragraph"}'}}
  - {at: 6.06s, by: cat, do: view_document, with: {document: $d}}
  - {at: 6.061s, by: cat, do: apply_block_op, with: {document: $d, block: $end, op: insert, content: '{"type": "paragraph"}'}}
  - {at: 6.08s, by: dan, do: view_document, with: {document: $d}}
  - {at: 6.081s, by: dan, do: apply_block_op, with: {document: $d, block: $end, op: insert, content: '{"type": "paragraph"}'}}
  - {at: 9s, by: ann, do: apply_block_op, with: {document: $d, block: $d.2, op: insert, content: '{"type": "heading", "content": [{"type": "text", "text": "A"}]}'}}
  - {at: 9s, by: cat, do: apply_block_op, with: {document: $d, block: $d.2, op: insert, content: '{"type": "heading", "content": [{"type": "text", "text": "C"}]}'}}
  - {at: 19s, by: ann, do: view_document, with: {document: $d}}
