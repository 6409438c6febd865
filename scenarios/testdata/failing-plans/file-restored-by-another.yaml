# Ann restores her room offline, in time, and returns after the erasure. Only Bob could have published his file again, so the room
# comes back without it (assertions/line-22).
duration: 70s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_room, with: {title: Events, kind: team, channel: $hall}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {by: bob, do: register_device, with: {name: laptop}}
  - {by: bob, do: offer_file, with: {room: $room, name: seating, data: $0x726f772031}, reply: durable}
  - {at: 10s, by: ann, do: delete_room, with: {room: $room}, reply: final}
  - {at: 25s, by: ann, do: cut}
  - {by: ann, do: restore_element, with: {element: $room}}
  - {at: 60s, do: heal}
assert:
  - {groups: [ann], view: view_room, with: {room: $room}, field: files.name, equals: [seating]}
