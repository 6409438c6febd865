# A branch and a direct edit that replace the same number never combine into a number that nobody wrote.
duration: 26s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Offer, content: Pay 100 euros}, as: d}
  - {at: 5s, by: bob, do: create_branch, with: {document: $d, title: more}, as: b}
  - {by: bob, do: apply_block_op, with: {document: $d, branch: $b, block: $d.2, op: type, at: 4, length: 3, text: "200"}}
  - {at: 9s, by: ann, do: review_branch, with: {branch: $b, verdict: approve}}
  - {at: 12s, by: cat, do: apply_block_op, with: {document: $d, block: $d.2, op: type, at: 4, length: 3, text: "50"}}
  - {at: 16s, by: bob, do: merge_branch, with: {branch: $b}, reply: denied}
  # A branch that builds on that edit is merged, whatever has changed elsewhere.
  - {by: bob, do: create_branch, with: {document: $d, title: again}, as: c}
  - {by: bob, do: apply_block_op, with: {document: $d, branch: $c, block: $d.2, op: type, at: 4, length: 2, text: "200"}}
  - {at: 20s, by: ann, do: review_branch, with: {branch: $c, verdict: approve}}
  - {at: 20s, by: cat, do: apply_block_op, with: {document: $d, block: $d.2, op: type, at: 12, text: " today"}}
  - {at: 23s, by: bob, do: merge_branch, with: {branch: $c}}
assert:
  - {name: written, view: view_document, with: {document: $d}, field: blocks.0.text, equals: Pay 200 euros today}
