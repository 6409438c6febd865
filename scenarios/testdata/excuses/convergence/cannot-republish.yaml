# Bob restores a message offline, in time. Cat joins meanwhile and must not read the history, so Bob cannot publish its attachment again.
duration: 90s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1}
  - {name: server, count: 1, beacon: true}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 5s, by: bob, do: send_message, with: {channel: $hall, text: the minutes}, as: message}
  - {by: bob, do: add_attachment, with: {message: $message, name: minutes.txt, media_type: text/plain, data: $0x616772656564}, reply: durable}
  - {at: 8s, by: bob, do: delete_message, with: {message: $message}, reply: final}
  - {at: 14s, by: bob, do: cut}
  - {by: bob, do: restore_element, with: {element: $message}}
  - {at: 20s, by: ann, do: grant, with: {who: cat, role: member}}
  - {at: 55s, do: heal}
