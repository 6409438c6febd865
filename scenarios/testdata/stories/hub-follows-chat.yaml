# Right: a message is one notification, whatever thread or file comes with it, and reading it in Chat marks that as read.
duration: 26s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: view_hub, with: {subscribe: true}}
  - {by: bob, do: send_message, with: {channel: $hall, text: one}, as: one}
  - {by: bob, do: send_message, with: {channel: $hall, text: two}, as: two}
  - {at: 7s, by: ann, do: mark_chat_read, with: {channel: $hall, through: $one}}
  - {at: 9s, by: bob, do: create_thread, with: {channel: $hall, title: Replies}, as: thread}
  - {by: bob, do: add_link, with: {from: $thread, to: $one, label: started from}}
  - {by: bob, do: send_message, with: {channel: $hall, thread: $thread, text: reply}, as: reply}
  - {by: bob, do: add_attachment, with: {message: $reply, name: menu.txt, media_type: text/plain, data: "736f7570"}}
  - {at: 15s, by: ann, do: mark_chat_read, with: {channel: $hall, thread: $thread}}
  # The user has not seen a mention that an edit adds to a read message.
  - {at: 17s, by: bob, do: edit_message, with: {message: $one, text: "one, @ann", mentions: [ann]}}
  - {at: 19s, by: ann, do: mark_chat_read, with: {channel: $hall}}
  - {at: 21s, by: ann, do: mark_notifications_read}
  - {by: ann, do: mark_notifications_read, reply: no-change}
assert:
  - {at: 8s, groups: [ann], view: view_hub, field: notifications.read, equals: [false, true]}
  - {at: 14s, groups: [ann], view: view_hub, field: notifications.subject.title, equals: [reply, two, one]}
  - {at: 14s, groups: [ann], view: view_hub, field: unread, equals: 2}
  - {at: 16s, groups: [ann], view: view_hub, field: notifications.read, equals: [true, false, true]}
  - {at: 20s, groups: [ann], view: view_hub, field: notifications.read, equals: [false, true, true, true]}
  - {at: end, groups: [ann], view: view_hub, field: unread, equals: 0}
  - {at: end, groups: [ann], view: view_hub, field: items.type, contains: Thread}
