# Right: a file in the trash keeps its room. An upload that needs the room is denied until the user erases a file.
duration: 40s
node: {limits: {content_per_user: 32768}}
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: recordings}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: last week}, as: old}
  - {by: ann, do: send_message, with: {channel: $channel, text: this week}, as: new}
  - {by: ann, do: add_attachment, with: {message: $old, name: old, media_type: audio/wav, data: $0x01}, as: file, reply: durable}
  - {by: ann, do: add_attachment, with: {message: $new, name: spoilt, media_type: audio/wav, data: $0x02}, as: spoilt, reply: durable}
  - {at: 8s, by: ann, do: delete_message, with: {message: $old}, reply: final}
  - {by: ann, do: remove_attachment, with: {attachment: $spoilt}, reply: final}
  - {at: 12s, by: ann, do: add_attachment, with: {message: $new, name: second take, media_type: audio/wav, data: $0x03}, reply: limit, as: refused}
  - {by: ann, do: erase_text, with: {element: $spoilt}, reply: final}
  - {at: 20s, by: ann, do: add_attachment, with: {message: $new, name: second take, media_type: audio/wav, data: $0x03}, reply: durable}
  - {at: 25s, by: ann, do: restore_element, with: {element: $old}}
  - {at: 30s, by: ann, do: crash}
  - {by: bob, do: fetch_attachment, with: {attachment: $file}}
assert:
  - {step: refused, field: why, matches: erase them in the trash}
