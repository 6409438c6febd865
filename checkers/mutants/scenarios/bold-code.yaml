about: A user makes a word bold and another marks it as code, which excludes every other mark.
duration: 5s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 1, role: member}
steps:
  - by: ann
    do: create_document
    with:
      title: Notes
      content:
        - {type: paragraph, content: [{type: text, text: Call main first}]}
    as: d
  - {at: 3s, by: ann, do: view_document, with: {document: $d}, as: v}
  - {at: 3.1s, by: bob, do: view_document, with: {document: $d}}
  - {at: 3.2s, by: ann, do: apply_block_op, with: {document: $d, block: $v.blocks.0.block, op: annotate, mark: bold, at: 5, length: 4}}
  - {at: 3.2s, by: bob, do: apply_block_op, with: {document: $d, block: $v.blocks.0.block, op: annotate, mark: code, at: 5, length: 4}}
  - {at: 4.5s, by: ann, do: view_document, with: {document: $d}}
