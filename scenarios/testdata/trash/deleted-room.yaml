# Right: a room's messages go with it, and come back with it. Ann erases hers at once, and Bob's go after the retention, even one
# that he wrote offline. What he wrote in the channel before it had a room stays.
duration: 190s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: board}, as: c}
  - {by: bob, do: send_message, with: {channel: $c, text: written for everyone}, reply: final}
  - {by: ann, do: create_room, with: {title: Board, kind: private, channel: $c}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {by: ann, do: send_message, with: {channel: $c, text: my password is hunter2}}
  - {at: 10s, by: bob, do: create_thread, with: {channel: $c, title: the price of the merger}, as: t}
  - {by: bob, do: send_message, with: {channel: $c, thread: $t, text: the terms of the merger}}
  - {by: ann, do: view_channel, with: {channel: $c, subscribe: true}}
  - {at: 12s, by: ann, do: delete_room, with: {room: $room}}
  - {at: 14s, by: bob, do: view_channel, with: {channel: $c}, as: hidden}
  - {by: bob, do: view_hub, as: hub}
  - {by: ann, do: send_message, with: {channel: $c, text: is anybody there}, reply: denied}
  - {by: ann, do: restore_element, with: {element: $room}}
  - {by: ann, do: view_channel, with: {channel: $c}, as: restored}
  - {at: 20s, by: bob, do: cut}
  - {at: 22s, by: ann, do: delete_room, with: {room: $room}}
  - {by: bob, do: send_message, with: {channel: $c, text: the date of the merger}}
  - {by: ann, do: view_trash, as: before}
  - {by: ann, do: erase_text, with: {element: $room}, reply: final}
  - {by: ann, do: view_trash, as: after}
  - {at: 30s, by: ann, do: view_storage, as: early}
  - {do: heal}
  - {at: 150s, by: bob, do: view_storage, as: late}
assert:
  - {step: hidden, lacks_text: merger}
  - {step: hub, lacks_text: merger}
  - {step: restored, field: count, equals: 3}
  - {step: before, field: items.own_text, equals: [kept]}
  - {step: after, field: items.own_text, equals: [erased]}
  - {step: early, field: erased, equals: 2}
  - {step: late, field: erased, equals: 5}
  - {groups: [ann, bob], view: view_channel, with: {channel: $c}, field: messages.text, equals: [written for everyone]}
