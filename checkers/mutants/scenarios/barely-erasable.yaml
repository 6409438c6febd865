# Each deleted text is just outside a reason for which gone skips one: it follows the upgrade of a sealed space, a version is
# saved only after its deletion, and all of its paragraph is typed over while another paragraph of its write stays.
duration: 20s
tail: 100s
spaces: [club]
placements: [{space: club, on: [servers]}]
charters: [{space: club, version: 2, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 4s, by: ann, do: upgrade_space, with: {retention_ms: 15000}, reply: final}
  - {at: 7s, by: bob, do: create_document, with: {title: Hiring, content: "Welcome\nshe would have taken less"}, as: doc}
  - {by: bob, do: view_document, with: {document: $doc}, as: v}
  - {by: bob, do: apply_block_op, with: {document: $doc, block: $v.blocks.1.block, op: type, at: 0, length: 25, text: agreed}}
  - {at: 9100ms, by: bob, do: save_version, with: {document: $doc, title: Offer}}
