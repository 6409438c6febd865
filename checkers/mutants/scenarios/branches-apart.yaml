about: Ann and Bob, who cannot reach each other, each merge a branch. The branches change different paragraphs, so both count.
duration: 30s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_document, with: {title: Offer, content: '{"type":"doc","content":[{"type":"paragraph","content":[{"type":"text","text":"A"}]},{"type":"paragraph","content":[{"type":"text","text":"B"}]}]}'}, as: d}
  - {at: 4s, by: ann, do: view_document, with: {document: $d}, as: v}
  - {by: ann, do: create_branch, with: {document: $d, title: first}, as: first}
  - {by: ann, do: apply_block_op, with: {document: $d, branch: $first, block: $v.blocks.0.block, op: type, at: 0, length: 1, text: X}}
  - {by: bob, do: create_branch, with: {document: $d, title: second}, as: second}
  - {by: bob, do: apply_block_op, with: {document: $d, branch: $second, block: $v.blocks.1.block, op: type, at: 0, length: 1, text: Y}}
  - {at: 10s, by: bob, do: review_branch, with: {branch: $first, verdict: approve}}
  - {by: ann, do: review_branch, with: {branch: $second, verdict: approve}}
  - {at: 14s, by: bob, do: cut}
  - {by: ann, do: merge_branch, with: {branch: $first}}
  - {by: bob, do: merge_branch, with: {branch: $second}}
  - {by: ann, do: view_document, with: {document: $d}}
  - {by: bob, do: view_document, with: {document: $d}}
  - {at: 20s, do: heal}
