# Right: what is typed and split while a branch that deletes the block is in conflict stays out of the block before it.
# The third branch loses against the second, until the merge of the first, which is older, arrives and overrules the second.
duration: 32s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
faults:
  - {kind: partition, groups: [ann], begin: 16s, end: 26s}
  - {kind: partition, groups: [cat], begin: 16s, end: 19s}
steps:
  - {at: 2s, by: dan, do: create_document, with: {title: Notes, content: "a\nb\ncd"}, as: d}
  - {by: dan, do: view_document, with: {document: $d}, as: v}
  - {by: dan, do: create_branch, with: {document: $d, title: one}, as: first}
  - {by: dan, do: apply_block_op, with: {document: $d, branch: $first, block: $v.blocks.0.block, op: type, at: 0, length: 1, text: A}}
  - {by: dan, do: create_branch, with: {document: $d, title: two}, as: second}
  - {by: dan, do: apply_block_op, with: {document: $d, branch: $second, block: $v.blocks.0.block, op: type, at: 0, length: 1, text: E}}
  - {by: dan, do: apply_block_op, with: {document: $d, branch: $second, block: $v.blocks.1.block, op: type, at: 0, length: 1, text: F}}
  - {by: dan, do: create_branch, with: {document: $d, title: three}, as: third}
  - {by: dan, do: apply_block_op, with: {document: $d, branch: $third, block: $v.blocks.1.block, op: type, at: 0, length: 1, text: B}}
  - {by: dan, do: apply_block_op, with: {document: $d, branch: $third, block: $v.blocks.2.block, op: delete}}
  - {at: 12s, by: bob, do: review_branch, with: {branch: $first, verdict: approve}}
  - {by: bob, do: review_branch, with: {branch: $second, verdict: approve}}
  - {by: bob, do: review_branch, with: {branch: $third, verdict: approve}}
  - {at: 16.5s, by: ann, do: merge_branch, with: {branch: $first}}
  # The renamings advance the logical clocks, which order the decisions.
  - {at: 16.6s, by: bob, do: rename_document, with: {document: $d, title: Plan}}
  - {at: 16.7s, by: cat, do: rename_document, with: {document: $d, title: Draft}}
  - {at: 16.8s, by: cat, do: rename_document, with: {document: $d, title: List}}
  - {at: 17s, by: bob, do: merge_branch, with: {branch: $second}}
  - {at: 17.5s, by: cat, do: merge_branch, with: {branch: $third}}
  - {at: 23s, by: cat, do: view_document, with: {document: $d}, as: before}
  - {by: cat, do: apply_block_op, with: {document: $d, block: $v.blocks.2.block, op: type, at: 0, text: X}}
  - {by: cat, do: apply_block_op, with: {document: $d, block: $v.blocks.2.block, op: split, at: 2}}
  - {at: 31s, by: cat, do: view_document, with: {document: $d}}
assert:
  - {step: before, field: blocks.text, equals: [E, F, cd]}
  - {step: before, field: branches.status, equals: [open, merged, conflict]}
  - {view: view_document, with: {document: $d}, field: blocks.text, equals: [A, B]}
