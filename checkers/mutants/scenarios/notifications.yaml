about: Bob mentions Ann twice, moves one mention to Cat, and then types in Ann's document and writes in her channel.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_document, with: {title: Notes}, as: notes}
  - {by: bob, do: send_message, with: {channel: $hall, text: "@ann lunch?", mentions: [$ann]}, as: lunch}
  - {by: bob, do: send_message, with: {channel: $hall, text: "@ann look", mentions: [$ann]}, as: look}
  - {by: bob, do: edit_message, with: {message: $look, text: "@cat look", mentions: [$cat]}}
  - {by: bob, do: edit_message, with: {message: $look, text: "@cat look here"}}
  - {by: bob, do: view_document, with: {document: $notes}, as: seen}
  - {by: bob, do: apply_block_op, with: {document: $notes, block: $seen.blocks.0.block, op: type, text: a}}
  - {by: bob, do: apply_block_op, with: {document: $notes, block: $seen.blocks.0.block, op: type, text: b}}
  - {by: bob, do: send_message, with: {channel: $hall, text: one}}
  - {by: bob, do: send_message, with: {channel: $hall, text: two}}
  - {by: ann, do: view_hub, with: {limit: 2}}
  - {by: ann, do: view_hub}
  - {by: ann, do: view_channel, with: {channel: $hall}}
  - {by: cat, do: view_chat, with: {channel: $hall, subscribe: true}}
  - {by: cat, do: view_hub}
assert:
  - {groups: [ann], view: view_hub, with: {limit: 2}, field: notifications.subject.title, equals: [two, "@ann lunch?"]}
  - {groups: [ann, cat], view: view_inbox, field: unread_mentions, equals: 1}
  - {groups: [cat], view: view_hub, field: notifications.reason, equals: [mention]}
