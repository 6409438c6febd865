# Concurrent edits, a branch and a version of one document. docs/lgos/apps/editor.md describes the requests and the views.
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
assert:
  # Bob's text and his comment follow the split that he had not seen.
  - {at: 18s, groups: [ann, bob], view: view_document, with: {document: $plan}, field: blocks.text, equals: [Build, Ship it]}
  - {groups: [ann, bob], view: view_document, with: {document: $plan}, field: comments, contains: {quote: Ship, block: $second}}
  - {groups: [ann, bob], view: view_document, with: {document: $plan}, field: blocks.text, equals: [Build and test, Ship it]}
  - {groups: [ann, bob], view: view_document, with: {document: $plan, as_of: $draft}, field: blocks.text, equals: [Build, Ship it]}
  - {groups: [ann, bob], view: compare_versions, with: {document: $plan, from: $draft}, field: changes.change, equals: edited}
