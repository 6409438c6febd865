# The trash, and what protects the work of others. docs/lgos/apps.md describes the rules.
about: Bob may not delete a channel or a document in which Cat wrote. Offline he can, and Ann restores both with their parts.
duration: 40s
network: {latency: 40ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: rest, count: 3, role: member}
faults:
  - {kind: partition, groups: [bob], begin: 17s, end: 25s}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: create_channel, with: {name: porch}, as: porch}
  - {by: bob, do: create_document, with: {title: Handbook}, as: handbook}
  - {by: bob, do: create_document, with: {title: Minutes}, as: minutes}
  - {at: 6s, by: cat, do: send_message, with: {channel: $hall, text: a mistake}, as: mistake}
  - {by: cat, do: apply_block_op, with: {document: $handbook, block: $handbook.2, op: type, text: rule one}}
  - {at: 8s, by: bob, do: graph_delete, with: {element: $hall}, reply: app-rule}
  - {by: bob, do: delete_document, with: {document: $handbook}, reply: app-rule}

  # An author takes back a deletion, and deletes again.
  - {by: cat, do: delete_message, with: {message: $mistake}}
  - {at: 11s, by: bob, do: restore_element, with: {element: $mistake}, reply: app-rule}
  - {by: cat, do: view_trash}
  - {by: cat, do: restore_element, with: {element: $mistake}}
  - {by: cat, do: restore_element, with: {element: $mistake}, reply: no-change}
  - {by: cat, do: edit_message, with: {message: $mistake, text: still a mistake}}
  - {by: cat, do: delete_message, with: {message: $mistake}}

  # Bob cannot see what Cat writes now.
  - {at: 18s, by: cat, do: send_message, with: {channel: $porch, text: the contract}, as: contract}
  - {by: cat, do: add_attachment, with: {message: $contract, name: contract, media_type: text/plain, data: 7369676e6564}, as: file}
  - {by: cat, do: apply_block_op, with: {document: $minutes, block: $minutes.2, op: type, text: we agreed}}
  - {by: cat, do: save_version, with: {document: $minutes, title: final}, as: version}
  - {at: 22s, by: bob, do: graph_delete, with: {element: $porch}}
  - {by: bob, do: delete_document, with: {document: $minutes}}
  - {at: 33s, by: ann, do: restore_element, with: {element: $porch}}
  - {by: ann, do: restore_element, with: {element: $minutes}}
  - {at: 36s, by: ann, do: fetch_attachment, with: {attachment: $file}}
assert:
  - {at: 32s, groups: [ann], view: view_trash, field: total, equals: 3}
  - {at: 32s, groups: [bob], view: view_trash, field: items, contains: {type: Document, title: Minutes}}
  - {at: 32s, groups: [cat], view: view_channel, with: {channel: $porch}, field: found, equals: false}
  - {groups: [ann, cat], view: view_trash, field: items.title, equals: still a mistake}
  - {groups: [bob], view: view_trash, field: total, equals: 0}
  - {groups: [bob, cat], view: view_channel, with: {channel: $porch}, field: messages.text, equals: the contract}
  - {groups: [bob, cat], view: view_document, with: {document: $minutes, as_of: $version}, contains_text: we agreed}
