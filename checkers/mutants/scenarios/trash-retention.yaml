about: Bob restores one message within the retention. Another leaves the trash with the first checkpoint after its retention.
duration: 80s
spaces: [club]
placements: [{space: club, on: [servers]}]
charters: [{space: club, sealed: shared, retention: 40s}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 6s, by: bob, do: send_message, with: {channel: $hall, text: first}, as: first}
  - {by: bob, do: send_message, with: {channel: $hall, text: second}, as: second}
  - {by: bob, do: delete_message, with: {message: $first}}
  - {by: bob, do: delete_message, with: {message: $second}, reply: final}
  - {at: 25s, by: ann, do: send_message, with: {channel: $hall, text: time passes}, reply: final}
  - {at: 30s, by: bob, do: view_trash}
  - {by: bob, do: restore_element, with: {element: $first}, reply: final}
  - {at: 65s, by: ann, do: send_message, with: {channel: $hall, text: more time passes}, reply: final}
  - {at: 70s, by: bob, do: view_trash}
  - {by: ann, do: restore_element, with: {element: $second}, reply: not-found}
assert:
  - {at: 48s, groups: [ann, bob], view: view_trash, field: items.title, equals: second}
  - {groups: [ann, bob], view: view_trash, field: total, equals: 0}
  - {groups: [ann], view: view_channel, with: {channel: $hall}, field: messages.0.text, equals: first}
