# Right: Bob's summary quotes what Ann erases with her room, so it does not come back with the room.
duration: 50s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: board}, as: c}
  - {by: ann, do: create_room, with: {title: Board, kind: private, channel: $c}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {by: ann, do: send_message, with: {channel: $c, text: my password is hunter2}}
  - {at: 6s, by: bob, do: send_message, with: {channel: $c, text: the terms of the merger}}
  - {by: bob, do: run_agent, with: {agent: triage, args: {channel: $c}}}
  - {at: 12s, by: ann, do: view_channel, with: {channel: $c}, as: before}
  - {by: ann, do: delete_room, with: {room: $room}}
  - {by: ann, do: erase_text, with: {element: $room}, reply: final}
  - {at: 40s, by: ann, do: restore_element, with: {element: $room}}
assert:
  - {step: before, field: hints, contains_text: hunter2}
  - {groups: [ann, bob], view: view_channel, with: {channel: $c}, lacks_text: hunter2}
  - {groups: [ann, bob], view: view_channel, with: {channel: $c}, field: messages.text, equals: ["", the terms of the merger]}
