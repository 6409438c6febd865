# Nothing leaves the trash of a space without checkpoints. Ann's deleted files keep their room for good, so her allowance of two is
# spent, and a third is denied (steps/line-17).
duration: 20s
gaps: [{at: 10s, length: 10m}]
node: {limits: {content_per_user: 32768}}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: rest, count: 2, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: recordings}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: last week}, as: old}
  - {by: ann, do: send_message, with: {channel: $channel, text: this week}, as: new}
  - {by: ann, do: add_attachment, with: {message: $old, name: first, media_type: audio/wav, data: $0x01}, reply: durable}
  - {by: ann, do: add_attachment, with: {message: $old, name: second, media_type: audio/wav, data: $0x02}, reply: durable}
  - {at: 6s, by: ann, do: delete_message, with: {message: $old}, reply: durable}
  - {by: ann, do: erase_text, with: {element: $old}, reply: any}
  - {at: 15s, by: ann, do: add_attachment, with: {message: $new, name: third, media_type: audio/wav, data: $0x03}, reply: durable}
