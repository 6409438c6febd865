about: A message with an attachment stays in the trash of an idle space for longer than the retention.
# The message is older than the upgrade, so no erasure is scheduled that would bring a checkpoint.
duration: 60s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, version: 2}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: the draft}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: draft, media_type: text/plain, data: $0x6472616674}, reply: durable}
  - {at: 6s, by: ann, do: upgrade_space, with: {retention_ms: 20000}, reply: final}
  - {at: 12s, by: ann, do: delete_message, with: {message: $message}, reply: final}
