about: A user types into a block, and deletes another, while the previous edit of each is still on its way to the disk.
duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: others, count: 2, role: member}
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Notes, content: "ab\ncd\nef\ngh"}, as: d}
  - {at: 3s, by: ann, do: view_document, with: {document: $d}, as: v}
  - {at: 4s, by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.1.block, op: delete}}
  - {at: 4001ms, by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.1.block, op: type, text: X}, reply: any}
  - {at: 5s, by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.3.block, op: type, text: Z}}
  - {at: 5001ms, by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.3.block, op: delete}}
