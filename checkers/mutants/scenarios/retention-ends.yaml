about: Ann deletes a message with an attachment in a sealed space, and the next write comes after the retention.
# The attachment is older than the upgrade, so no erasure removes it.
duration: 150s
sample: 75s
spaces: [club]
charters: [{space: club, sealed: shared, version: 2}]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: owner}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: the draft}, as: draft}
  - {by: ann, do: add_attachment, with: {message: $draft, name: draft, media_type: text/plain, data: 6472616674}, reply: durable}
  - {at: 9s, by: bob, do: upgrade_space, with: {retention_ms: 60000}, reply: final}
  - {at: 15s, by: ann, do: delete_message, with: {message: $draft}}
  - {at: 90s, by: ann, do: send_message, with: {channel: $channel, text: the next draft}}
