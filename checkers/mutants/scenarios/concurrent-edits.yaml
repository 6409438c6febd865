about: Ann and Bob change one document on two sides of a partition. Later Cat undoes an edit.
duration: 22s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
faults:
  - {kind: partition, groups: [bob], begin: 6s, end: 10s}
steps:
  - at: 2s
    by: ann
    do: create_document
    with:
      title: Prices
      content:
        - {type: paragraph, content: [{type: text, text: Pay 10}]}
        - {type: paragraph, content: [{type: text, text: kept}]}
        - {type: paragraph, content: [{type: text, text: gone}]}
        - {type: table, content: [{type: tableRow, content: [{type: tableCell}, {type: tableCell}]}]}
        - {type: paragraph, content: [{type: text, text: UV}]}
    as: d
  - {by: ann, do: view_document, with: {document: $d}, as: v}
  - {by: bob, do: suggest_block_op, with: {document: $d, block: $v.blocks.0.block, title: more, op: type, at: 4, length: 2, text: "25"}, as: more}
  - {by: cat, do: suggest_block_op, with: {document: $d, block: $v.blocks.0.block, title: most, op: type, at: 4, length: 2, text: "47"}, as: most}
  - {at: 7s, by: ann, do: accept_suggestion, with: {suggestion: $more}}
  - {at: 7s, by: bob, do: accept_suggestion, with: {suggestion: $most}}
  - {at: 7500ms, by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.5.block, op: insert_column}}
  - {at: 7500ms, by: bob, do: apply_block_op, with: {document: $d, block: $v.blocks.2.block, op: type, text: x}}
  - {at: 8s, by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.2.block, op: delete}}
  - at: 8s
    by: bob
    do: apply_block_op
    with: {document: $d, block: $v.blocks.4.block, op: insert, content: {type: tableRow, content: [{type: tableCell}, {type: tableCell}]}}
  - {at: 8500ms, by: ann, do: view_document, with: {document: $d}}
  - {at: 8500ms, by: bob, do: view_document, with: {document: $d}}
  - {at: 8500ms, by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.9.block, op: split, at: 1}}
  - {at: 8500ms, by: bob, do: apply_block_op, with: {document: $d, block: $v.blocks.9.block, op: split, at: 1}}
  - {at: 9s, by: bob, do: view_document, with: {document: $d}}
  - {at: 15s, by: cat, do: apply_block_op, with: {document: $d, block: $v.blocks.0.block, op: type, text: c}}
  - {by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.0.block, op: type, text: A}}
  - {by: cat, do: view_document, with: {document: $d}}
  - {by: cat, do: undo_edit, with: {document: $d}}
  - {by: cat, do: view_document, with: {document: $d}}
