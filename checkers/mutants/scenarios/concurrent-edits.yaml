about: Ann and Bob change one document on two sides of a partition.
duration: 16s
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
    as: d
  - {by: ann, do: view_document, with: {document: $d}, as: v}
  - {by: bob, do: suggest_block_op, with: {document: $d, block: $v.blocks.0.block, title: more, op: type, at: 4, length: 2, text: "25"}, as: more}
  - {by: cat, do: suggest_block_op, with: {document: $d, block: $v.blocks.0.block, title: most, op: type, at: 4, length: 2, text: "47"}, as: most}
  - {at: 7s, by: ann, do: accept_suggestion, with: {suggestion: $more}}
  - {by: bob, do: accept_suggestion, with: {suggestion: $most}}
  - {by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.2.block, op: delete}}
  - {by: bob, do: apply_block_op, with: {document: $d, block: $v.blocks.2.block, op: type, text: x}}
  - {by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.5.block, op: insert_column}}
  - by: bob
    do: apply_block_op
    with: {document: $d, block: $v.blocks.4.block, op: insert, content: {type: tableRow, content: [{type: tableCell}, {type: tableCell}]}}
  - {at: 14s, by: cat, do: view_document, with: {document: $d}}
