# Concurrent edits, a branch and a version of one document. docs/reference/requests.md describes the requests.
about: Ann splits a paragraph while Bob types into it behind a partition. She then merges his branch, and her version stays.
duration: 22s
network: {latency: 40ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 3, role: member}
faults:
  - {kind: partition, groups: [bob], begin: 5s, end: 8s}
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Plan}, as: plan}  # $plan.2 is its empty paragraph
  - {at: 3s, by: ann, do: apply_block_op, with: {document: $plan, block: $plan.2, op: type, text: BuildShip}}
  - {at: 6s, by: ann, do: apply_block_op, with: {document: $plan, block: $plan.2, op: split, at: 5}, as: second}
  - {at: 6s, by: bob, do: apply_block_op, with: {document: $plan, block: $plan.2, op: type, at: 9, text: " it"}}
  - {at: 6500ms, by: bob, do: add_comment, with: {document: $plan, block: $plan.2, at: 5, length: 4, text: when}}
  - {at: 15s, by: ann, do: save_version, with: {document: $plan, title: draft}, as: draft}
  - {at: 15s, by: bob, do: create_branch, with: {document: $plan, title: testing}, as: testing}
  - {at: 16s, by: bob, do: apply_block_op, with: {document: $plan, branch: $testing, block: $plan.2, op: type, at: 5, text: " and test"}}
  - {at: 17s, by: bob, do: merge_branch, with: {branch: $testing}, reply: invalid}  # nobody has approved it
  - {at: 18s, by: ann, do: review_branch, with: {branch: $testing, verdict: approve}}
  - {at: 19s, by: ann, do: merge_branch, with: {branch: $testing}}
  # One request is about several blocks. $notes.2, .5 and .8 are paragraphs, and .14 is the item of a list.
  - at: 10s
    by: ann
    do: create_document
    as: notes
    with:
      title: Notes
      content: >-
        {"type":"doc","content":[{"type":"paragraph","content":[{"type":"text","text":"one"}]},{"type":"paragraph"},
        {"type":"paragraph","content":[{"type":"text","text":"two"}]},{"type":"bulletList","content":[{"type":"listItem"}]}]}
  - {at: 11s, by: ann, do: apply_block_op, with: {document: $notes, block: $notes.2, last: $notes.8, op: annotate, at: 1, length: 2, mark: bold}}
  - {at: 11500ms, by: ann, do: apply_block_op, with: {document: $notes, block: $notes.8, last: $notes.2, op: annotate, length: 1, mark: bold}, reply: invalid}
  - {at: 12s, by: ann, do: apply_block_op, with: {document: $notes, block: $notes.2, last: $notes.14, op: delete}, reply: invalid}  # no sibling
  - {at: 12500ms, by: ann, do: apply_block_op, with: {document: $notes, block: $notes.2, last: $notes.5, op: delete}}
  - at: 13s
    by: ann
    do: apply_block_op
    with: {document: $notes, block: $notes.14, op: insert, content: '{"type":"bulletList","content":[{"type":"listItem"},{"type":"listItem"}]}'}
assert:
  # Bob's text and his comment follow the split that he had not seen.
  - {at: 18s, groups: [ann, bob], view: view_document, with: {document: $plan}, field: blocks.text, equals: [Build, Ship it]}
  - {groups: [ann, bob], view: view_document, with: {document: $plan}, field: comments, contains: {quote: Ship, block: $second}}
  - {groups: [ann, bob], view: view_document, with: {document: $plan}, field: blocks.text, equals: [Build and test, Ship it]}
  - {groups: [ann, bob], view: view_document, with: {document: $plan, as_of: $draft}, field: blocks.text, equals: [Build, Ship it]}
  - {groups: [ann, bob], view: compare_versions, with: {document: $plan, from: $draft}, field: changes.change, equals: edited}
  - {groups: [ann, bob], view: view_document, with: {document: $notes}, field: blocks.type,
     equals: [paragraph, bulletList, listItem, paragraph, listItem, paragraph, listItem, paragraph]}
