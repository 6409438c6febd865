# Right: the trash of a space without checkpoints offers a message for good, so its hosts keep the attachment.
duration: 20s
gaps: [{at: 10s, length: 10m}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: rest, count: 2, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: recordings}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: last week}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: first, media_type: audio/wav, data: $0x01}, reply: durable}
  - {at: 6s, by: ann, do: delete_message, with: {message: $message}, reply: durable}
assert:
  - {at: end, groups: [ann], view: view_trash, contains_text: last week}
