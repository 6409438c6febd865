# A linked device shares its user's authorship, mentions and read markers. It can be removed alone, and nobody else can revive it.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: eve, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: tablet, count: 1}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: send_message, with: {channel: $hall, text: from the laptop}, as: first}
  - {by: bob, do: delegate, with: {who: [phone, tablet], role: member, device: true}}
  - {at: 5s, by: phone, do: accept_link, with: {user: eve}, reply: denied}
  - {by: phone, do: accept_link, with: {user: bob}}
  - {by: tablet, do: accept_link, with: {user: bob}}
  - {by: phone, do: edit_message, with: {message: $first, text: edited on the phone}}
  - {by: phone, do: send_message, with: {channel: $hall, text: from the phone}, as: second}
  - {by: tablet, do: edit_message, with: {message: $second, text: edited on the tablet}}
  - {by: ann, do: send_message, with: {channel: $hall, text: for Bob, mentions: [$bob]}, as: read}
  - {at: 17s, by: phone, do: mark_chat_read, with: {channel: $hall}}
  - {at: 20s, by: ann, do: send_message, with: {channel: $hall, text: for Bob again, mentions: [$bob]}}
  - {by: eve, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 23s, by: phone, do: cut}
  - {by: bob, do: recall, with: {who: phone}}
  - {by: phone, do: delete_message, with: {message: $first}}
  - {do: heal}
  - {at: 38s, by: phone, do: send_message, with: {channel: $hall, text: from the thief}, reply: denied}
assert:
  - {query: 'Message | count', equals: 4}
  - {groups: [bob, tablet], view: view_inbox, field: unread, equals: 1}
  - {groups: [bob, tablet], view: view_inbox, field: unread_mentions, equals: 1}
  - {groups: [ann], view: view_members, field: member_count, equals: 3}
  - {groups: [phone], view: view_members, field: role, equals: none}
