about: A message that is written a minute after all others is shown last, though its author was offline. It is unread until marked.
duration: 90s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: bob, do: cut}
  - {by: ann, do: send_message, with: {channel: $hall, text: good morning}}
  - {by: cat, do: send_message, with: {channel: $hall, text: morning}}
  - {by: ann, do: send_message, with: {channel: $hall, text: coffee is ready}}
  - {by: cat, do: send_message, with: {channel: $hall, text: on my way}}
  - {by: ann, do: send_message, with: {channel: $hall, text: bring a cup}, as: cup}
  - {at: 70s, by: bob, do: send_message, with: {channel: $hall, text: my train is cancelled}}
  - {do: heal}
  - {at: 85s, by: ann, do: view_chat, with: {channel: $hall}}
  - {by: ann, do: mark_chat_read, with: {channel: $hall}}
  - {by: cat, do: mark_chat_read, with: {channel: $hall, through: $cup}}
assert:
  - {groups: [ann, bob, cat], view: view_channel, with: {channel: $hall, last: 1}, field: messages.0.text, equals: my train is cancelled}
  - {groups: [ann, bob, cat], view: view_inbox, field: channels.0.latest.text, equals: my train is cancelled}
  - {groups: [ann], view: view_inbox, field: unread, equals: 0}
  - {groups: [cat], view: view_inbox, field: unread, equals: 1}
