about: Bob deletes two of Ann's messages, whose attachments are on beacons without keys. She has left when he restores one, six minutes later.
duration: 560s
sample: 280s
spaces: [club]
charters: [{space: club, sealed: shared, retention: 15m}]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: owner}
  - {name: servers, count: 3, beacon: true}
faults:
  - {kind: power-loss, groups: [ann], begin: 20s, end: 21s, lasting: true}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: the contract}, as: contract}
  - {by: ann, do: add_attachment, with: {message: $contract, name: contract, media_type: text/plain, data: 7369676e6564}, as: file, reply: durable}
  - {by: ann, do: send_message, with: {channel: $channel, text: the draft}, as: draft}
  - {by: ann, do: add_attachment, with: {message: $draft, name: draft, media_type: text/plain, data: 6472616674}, reply: durable}
  - {at: 25s, by: bob, do: delete_message, with: {message: $contract}}
  - {by: bob, do: delete_message, with: {message: $draft}}
  - {at: 390s, by: bob, do: restore_element, with: {element: $contract}}
  - {at: 550s, by: bob, do: fetch_attachment, with: {attachment: $file}, as: got, reply: any}
