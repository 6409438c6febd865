# What is restored within the retention is not erased, and neither is text that a version or a part of a paragraph still needs.
duration: 80s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: eve, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: c}
  - {by: ann, do: create_document, with: {title: Plan, content: "versioned\nundone\nhalf of it"}, as: doc}
  - {by: ann, do: view_document, with: {document: $doc}, as: v}
  - {by: ann, do: apply_block_op, with: {document: $doc, block: $v.blocks.2.block, op: type, at: 0, length: 5, text: ""}}
  - {by: ann, do: apply_block_op, with: {document: $doc, block: $v.blocks.1.block, op: delete}, as: deletion}
  - {by: ann, do: save_version, with: {document: $doc, title: First}, as: version}
  - {by: ann, do: apply_block_op, with: {document: $doc, block: $v.blocks.0.block, op: delete}}
  - {at: 4s, by: bob, do: send_message, with: {channel: $c, text: second thoughts}, as: m}
  - {by: bob, do: delete_message, with: {message: $m}}
  - {by: bob, do: send_message, with: {channel: $c, text: my password is hunter2}, as: secret}
  - {by: bob, do: delete_message, with: {message: $secret}}
  - {at: 25s, by: bob, do: restore_element, with: {element: $m}}
  - {by: eve, do: view_deleted_blocks, with: {document: $doc}, as: deleted}
  - {by: eve, do: restore_blocks, with: {document: $doc, edit: $deleted.deletions.0.edit}}
  - {at: 75s, by: ann, do: view_storage, as: later}
assert:
  - {name: message, groups: [ann, bob, eve], query: Message, field: text, equals: second thoughts}
  - {name: document, groups: [bob], view: view_document, with: {document: $doc}, field: blocks.text, equals: [undone, of it]}
  - {name: version, groups: [bob], view: view_document, with: {document: $doc, as_of: $version}, field: blocks.text, equals: [versioned, of it]}
  - {name: only-the-secret, step: later, field: erased, equals: 1}
