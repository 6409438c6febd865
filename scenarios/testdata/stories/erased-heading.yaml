# Right: an erased title reads as the empty text, which does not mean that an earlier, empty title has won.
duration: 20s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
steps:
  - {by: ann, do: create_document, with: {title: Notes}, as: d}
  - {by: ann, do: apply_block_op, with: {document: $d, block: $d.2, op: insert, content: '{"type": "heading", "content": [{"type": "text", "text": "Old"}]}'}, as: heading}
  - {by: ann, do: apply_block_op, with: {document: $d, block: $heading, op: type, at: 0, length: 3}}
  - {by: ann, do: apply_block_op, with: {document: $d, block: $heading, op: type, at: 0, text: New}}
  - {by: ann, do: delete_document, with: {document: $d}}
  - {by: ann, do: erase_text, with: {element: $d}, reply: final}
