# Ann deletes a paragraph into which Bob types concurrently. Cat's older node types between his letters, and Ann splits the paragraph
# within Cat's text. Restoring the deletion then does not bring back all of Bob's text (assertions/line-22).
duration: 30s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member, kernel: 4}
charters: [{space: project, version: 1}]
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Notes, content: "a\nb\nd"}, as: doc}
  - {by: ann, do: view_document, with: {document: $doc}, as: view}
  - {at: 5s, by: bob, do: cut}
  - {by: ann, do: apply_block_op, with: {document: $doc, block: $view.blocks.1.block, op: delete}}
  - {by: bob, do: apply_block_op, with: {document: $doc, block: $view.blocks.1.block, op: type, at: 1, text: WWXXYY}}
  - {do: heal}
  - {at: 15s, by: cat, do: apply_block_op, with: {document: $doc, block: $view.blocks.0.block, op: type, at: 5, text: "2"}}
  - {by: cat, do: apply_block_op, with: {document: $doc, block: $view.blocks.0.block, op: type, at: 3, text: "1"}}
  - {at: 19s, by: ann, do: apply_block_op, with: {document: $doc, block: $view.blocks.0.block, op: split, at: 2}}
  - {by: ann, do: view_deleted_blocks, with: {document: $doc}, as: deleted}
  - {by: ann, do: restore_blocks, with: {document: $doc, edit: $deleted.deletions.0.edit}}
assert:
  - {groups: [ann], view: view_document, with: {document: $doc}, contains_text: YY}
