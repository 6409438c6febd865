about: Ann adds a row to a table of two columns.
duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: rest, count: 2, role: member}
steps:
  - by: ann
    do: create_document
    with: {title: Prices, content: [{type: table, content: [{type: tableRow, content: [{type: tableCell}, {type: tableCell}]}]}]}
    as: prices
  - {by: ann, do: view_document, with: {document: $prices}, as: seen}
  - by: ann
    do: apply_block_op
    with: {document: $prices, block: '$seen.blocks[type=tableRow].block', op: insert, content: {type: tableRow, content: [{type: tableCell}, {type: tableCell}]}}
