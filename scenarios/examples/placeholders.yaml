# What others wrote outlives the creation of its channel or document. docs/lgos/apps.md describes placeholders.
about: Ann removes Bob while she is offline, which undoes his channels, his document and his branch. What Cat wrote there stays.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: rest, count: 3, role: member}
faults:
  - {kind: partition, groups: [ann], begin: 3s, end: 18s}
steps:
  - {at: 1s, by: ann, do: create_document, with: {title: Rules}, as: rules}
  - {at: 4s, by: bob, do: create_channel, with: {name: handover}, as: handover}
  - {by: bob, do: create_branch, with: {document: $rules, title: second edition}, as: branch}
  - {by: bob, do: create_channel, with: {name: unused}}
  - {by: bob, do: create_document, with: {title: Handbook}, as: doc}
  - {by: bob, do: apply_block_op, with: {document: $doc, block: $doc.2, op: type, text: a draft}}
  - {at: 10s, by: cat, do: send_message, with: {channel: $handover, text: my own notes}}
  - {by: cat, do: apply_block_op, with: {document: $doc, block: $doc.2, op: type, at: 7, text: a year of work}}
  - {by: cat, do: add_comment, with: {document: $doc, block: $doc.2, at: 8, length: 4, text: or two}}
  - {by: cat, do: save_version, with: {document: $doc, title: final}, as: version}
  - {by: cat, do: apply_block_op, with: {document: $rules, branch: $branch, block: $rules.2, op: type, text: be kind}}
  - {at: 16s, by: ann, do: revoke, with: {who: bob}}
  - {at: 30s, by: cat, do: send_message, with: {channel: $handover, text: hello}, reply: not-found}
  - {by: cat, do: rename_document, with: {document: $doc, title: Rescued}}
  - {by: cat, do: apply_block_op, with: {document: $doc, block: $doc, op: type, at: 0, text: 'still '}}
assert:
  - {groups: [ann, cat], view: view_inbox, field: channel_count, equals: 1}
  - {groups: [ann, cat], view: view_inbox, field: channels, contains: {name: '', count: 1}}
  - {groups: [cat], view: view_chat_participant, field: sent.text, equals: my own notes}
  - {groups: [ann, cat], view: view_documents, field: documents, contains: {title: Rescued}}
  - {groups: [ann, cat], view: view_document, with: {document: $rules, as_of: $branch}, field: blocks.text, equals: be kind}
  - {groups: [ann, cat], view: view_document, with: {document: $doc}, field: blocks.text, equals: still a year of work}
  - {groups: [ann, cat], view: view_document, with: {document: $doc}, field: comments.text, equals: or two}
  - {groups: [ann, cat], view: view_document, with: {document: $doc, as_of: $version}, contains_text: a year of work}
