# The beacons of a sealed space erase a message while every tab is closed. A device that was offline meanwhile drops it too, and keeps its unsent work.
duration: 100s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, sealed: shared, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: eve, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: c}
  - {at: 4s, by: eve, do: send_message, with: {channel: $c, text: my password is hunter2}, as: m}
  - {at: 6s, by: bob, do: cut}
  - {by: bob, do: send_message, with: {channel: $c, text: written on the train}}
  - {at: 7s, by: eve, do: delete_message, with: {message: $m}}
  - {at: 8s, by: ann, do: crash}
  - {by: bob, do: crash}
  - {by: eve, do: crash}
  - {at: 60s, by: bob, do: restart}
  - {at: 65s, do: heal}
  - {at: 72s, by: bob, do: view_storage, as: returned}
  - {at: 80s, by: ann, do: restart}
  - {by: eve, do: restart}
assert:
  - {name: erased-without-tabs, step: returned, field: erased, equals: 1}
  - {name: unsent-work, groups: [ann, bob, eve], query: Message, field: text, equals: written on the train}
