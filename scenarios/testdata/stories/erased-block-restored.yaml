# Right: a paragraph that is restored after its erasure comes back empty.
duration: 30s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
steps:
  - {by: ann, do: create_document, with: {title: Notes, content: "first\nsecond"}, as: doc}
  - {by: ann, do: view_document, with: {document: $doc}, as: view}
  - {by: ann, do: apply_block_op, with: {document: $doc, block: $view.blocks.0.block, op: delete}}
  - {by: ann, do: erase_text, with: {element: $doc}, reply: final}
  - {at: 15s, by: bob, do: view_deleted_blocks, with: {document: $doc}, as: deleted}
  - {by: bob, do: restore_blocks, with: {document: $doc, edit: $deleted.deletions.0.edit}}
  - {by: ann, do: view_document, with: {document: $doc}}
