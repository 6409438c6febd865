# Right: a message that its author restores offline, in time, gets its attachment back once, with its name and data.
duration: 90s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 5s, by: bob, do: send_message, with: {channel: $hall, text: the minutes}, as: message}
  - {by: bob, do: add_attachment, with: {message: $message, name: minutes.txt, media_type: text/plain, data: $0x616772656564}, reply: durable}
  - {at: 8s, by: bob, do: delete_message, with: {message: $message}, reply: final}
  - {at: 14s, by: bob, do: cut}
  - {by: bob, do: restore_element, with: {element: $message}}
  - {at: 55s, do: heal}
  - {at: 80s, by: bob, do: crash}
  - {by: ann, do: view_channel, with: {channel: $hall}, as: shown}
  - {by: ann, do: fetch_attachment, with: {attachment: $shown.messages.0.attachments.0.attachment}, as: fetched}
assert:
  - {step: shown, field: messages.0.attachments.name, equals: [minutes.txt]}
  - {step: fetched, field: state, equals: done}
