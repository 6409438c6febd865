# Right: text that is typed while a suggestion to delete its block is superseded goes with the block once that suggestion counts.
# Cat's suggestion loses against Bob's, until Ann's, which was accepted first, arrives and supersedes Bob's.
duration: 26s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
faults:
  - {kind: partition, groups: [ann], begin: 10s, end: 20s}
  - {kind: partition, groups: [cat], begin: 10s, end: 13s}
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Notes, content: "a\nb\nc\nd"}, as: d}
  - {by: ann, do: view_document, with: {document: $d}, as: v}
  - {by: ann, do: suggest_block_op, with: {document: $d, title: one, block: $v.blocks.1.block, op: type, at: 0, length: 1, text: B}, as: first}
  - {by: ann, do: suggest_block_op, with: {document: $d, title: two, block: $v.blocks.1.block, op: delete, last: $v.blocks.2.block}, as: second}
  - {by: ann, do: suggest_block_op, with: {document: $d, title: three, block: $v.blocks.2.block, op: delete, last: $v.blocks.3.block}, as: third}
  - {at: 10.5s, by: ann, do: accept_suggestion, with: {suggestion: $first}}
  # The renamings advance the logical clocks, which order the decisions.
  - {at: 10.6s, by: bob, do: rename_document, with: {document: $d, title: Plan}}
  - {at: 10.7s, by: cat, do: rename_document, with: {document: $d, title: Draft}}
  - {at: 10.8s, by: cat, do: rename_document, with: {document: $d, title: List}}
  - {at: 11s, by: bob, do: accept_suggestion, with: {suggestion: $second}}
  - {at: 11.5s, by: cat, do: accept_suggestion, with: {suggestion: $third}}
  - {at: 17s, by: cat, do: view_document, with: {document: $d}, as: before}
  - {by: cat, do: apply_block_op, with: {document: $d, block: $v.blocks.3.block, op: type, at: 1, text: X}}
  - {at: 25s, by: cat, do: view_document, with: {document: $d}}
assert:
  - {step: before, field: blocks.text, equals: [a, d]}
  - {step: before, field: suggestions.status, equals: [open, accepted, superseded]}
  - {view: view_document, with: {document: $d}, field: blocks.text, equals: [a, B]}
  - {view: view_deleted_blocks, with: {document: $d}, field: deletions.0.blocks.text, equals: [c, dX]}
