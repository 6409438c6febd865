# While she is cut off, Ann makes the admin Bob a member and removes Cat. Bob's document stays, but not his edit of Dan's
# message, which needs an admin. Cat's note goes, and with it what Dan added to it. The space is sealed.
about: A demotion keeps what the lower role permits, and authors can recover what is invalidated.
duration: 30s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: admin}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
spaces: [team]
charters: [{space: team, version: 2, sealed: shared}]
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: dan, do: send_message, with: {channel: $hall, text: helo}, as: greeting}
  - {at: 5s, by: ann, do: cut}
  - {by: bob, do: create_document, with: {title: Minutes, content: We met.}}
  - {by: bob, do: edit_message, with: {message: $greeting, text: hello}}
  - {by: cat, do: graph_create, with: {type: note}, as: note}
  - {by: cat, do: edit_text, with: {element: $note, prop: body, patches: [[0, 0, Dear all]]}}
  - {by: cat, do: edit_text, with: {element: $note, prop: body, patches: [[5, 3, team]]}}
  - {by: dan, do: edit_text, with: {element: $note, prop: body, patches: [[9, 0, ', and Ann']]}}
  - {by: ann, do: demote, with: {who: bob, role: member}}
  - {by: ann, do: revoke, with: {who: cat}}
  - {by: ann, do: heal}
  - {at: 25s, by: bob, do: grant, with: {who: cat, role: member}, reply: rights}
assert:
  - {groups: [ann, bob, dan], query: Document, field: title, equals: Minutes}
  - {groups: [ann, bob, dan], query: Message, field: text, equals: helo}
  - {groups: [bob], view: view_invalidated, field: count, equals: 1}
  - {groups: [bob], view: view_invalidated, field: writes.0.reason, equals: rule}
  - {groups: [cat], view: view_invalidated, field: texts.0.reason, equals: revoked}
  - {groups: [cat], view: view_invalidated, field: texts.0.by, equals: $ann}
  - {groups: [cat], view: view_invalidated, field: texts.0.passages, equals: [Dear team]}
  - {groups: [dan], view: view_invalidated, field: texts.0.reason, equals: orphaned}
  - {groups: [dan], view: view_invalidated, field: texts.0.passages, equals: [', and Ann']}
