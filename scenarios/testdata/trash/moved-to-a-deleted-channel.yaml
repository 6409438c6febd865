# A message is moved to another channel, which is then deleted. Its attachment is erased with that channel.
duration: 130s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, retention: 1m}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_channel, with: {name: attic}, as: attic}
  - {at: 5s, by: bob, do: send_message, with: {channel: $hall, text: the minutes}, as: m}
  - {by: bob, do: add_attachment, with: {message: $m, name: minutes.txt, media_type: text/plain, data: $0x616772656564}, reply: durable}
  - {by: bob, do: graph_move, with: {from: $m, type: in_channel, to: $attic}}
  - {at: 10s, by: ann, do: graph_delete, with: {element: $attic}}
  - {at: 125s, by: bob, do: view_storage, as: author}
assert:
  - {name: file-gone, step: author, field: content, equals: {own: 0, kept: 0, cached: 0, released: 0, undurable: 0}}
