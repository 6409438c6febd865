# Right: an outsider who restores a channel also keeps a private message that was deleted by itself. Its author schedules that anew.
duration: 330s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 120s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: board}, as: c}
  - {by: bob, do: create_room, with: {title: Board, kind: private, channel: $c}}
  - {by: bob, do: send_message, with: {channel: $c, text: my password is hunter2}, as: m}
  - {at: 8s, by: ann, do: graph_delete, with: {element: $c}}
  - {at: 9s, by: bob, do: delete_message, with: {message: $m}}
  - {at: 120s, by: ann, do: restore_element, with: {element: $c}, reply: final}
  - {at: 200s, by: bob, do: view_storage, as: before}
  - {at: 300s, by: bob, do: view_storage, as: after}
assert:
  - {step: before, field: erased, equals: 0}
  - {step: after, field: erased, equals: 1}
