# A delegation that its holder never accepted gives the issuer nothing of theirs, and a user cannot become a device.
duration: 12s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: eve, count: 1, role: member}
  - {name: gus, count: 1, role: guest}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: eve, do: delegate, with: {who: [ann, gus], role: member, device: true}}
  - {at: 5s, by: ann, do: send_message, with: {channel: $hall, text: by Ann}, as: first}
  - {by: gus, do: send_message, with: {channel: $hall, text: by Gus}, as: second}
  - {by: gus, do: accept_link, with: {user: eve}, reply: denied}
  - {at: 8s, by: eve, do: delete_message, with: {message: $first}, reply: denied}
  - {by: eve, do: delete_message, with: {message: $second}, reply: denied}
assert:
  - {query: 'Message | count', equals: 2}
  - {groups: [eve], view: view_inbox, field: unread, equals: 2}
