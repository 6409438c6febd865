# Right: a participant whose lease ran out while the room was deleted is listed again after its restoration.
duration: 6m
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_room, with: {title: Hall, kind: guild, channel: $hall}, as: room}
  - {by: ann, do: register_device, with: {name: desk}}
  - {by: ann, do: start_call, with: {room: $room, title: Call}, as: call}
  - {by: ann, do: join_call, with: {call: $call}}
  - {by: ann, do: delete_room, with: {room: $room}}
  - {at: 4m30s, by: ann, do: restore_element, with: {element: $room}}
  - {by: ann, do: view_call, with: {call: $call}}
assert: [{groups: [ann], view: view_call, with: {call: $call}, contains_text: desk}]
