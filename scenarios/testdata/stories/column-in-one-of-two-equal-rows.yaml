# Right: two equal empty rows act as one, although a user who has seen only one of them adds a column.
duration: 20s
network: {latency: 100ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 2, role: member}
faults: [{kind: partition, groups: [bob], begin: 5s, end: 10s}]
steps:
  - by: ann
    do: create_document
    with:
      title: Gear
      content:
        - {type: table, content: [{type: tableRow, content: [{type: tableCell, content: [{type: paragraph, content: [{type: text, text: Rope}]}]}]}]}
    as: d
  - {at: 6s, by: ann, do: view_document, with: {document: $d}, as: v}
  - {at: 6.01s, by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.1.block, op: insert, content: {type: tableRow, content: [{type: tableCell}]}}}
  # This write advances Bob's logical clock, so that his row is the later one at every seed.
  - {at: 6.2s, by: bob, do: create_channel, with: {name: hall}}
  - {at: 6.5s, by: bob, do: view_document, with: {document: $d}}
  - {at: 6.51s, by: bob, do: apply_block_op, with: {document: $d, block: $v.blocks.1.block, op: insert, content: {type: tableRow, content: [{type: tableCell}]}}}
  - {at: 7s, by: bob, do: view_document, with: {document: $d}}
  - {at: 7.01s, by: bob, do: apply_block_op, with: {document: $d, block: $v.blocks.2.block, op: insert_column}}
  - {at: 19s, by: ann, do: view_document, with: {document: $d}}
