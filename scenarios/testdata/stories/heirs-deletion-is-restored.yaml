# Right: the beacon keeps the file beyond the retention, since the owner restores the room that its heir has deleted.
duration: 100s
charters: [{space: project, retention: 15s}]
placements: [{space: project, on: [beacons]}]
groups:
  - {name: owner, count: 1, role: owner}
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: member}
  - {name: beacons, count: 3, beacon: true}
waive: [{checker: linearizability, why: the story makes no quorum read}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: plans}, as: channel}
  - {by: ann, do: create_room, with: {title: Plans, kind: team, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {by: ann, do: register_device, with: {name: desktop}}
  - {by: ann, do: offer_file, with: {room: $room, name: agenda, data: 6167656e6461}, as: file, reply: durable}
  - {at: 15s, by: owner, do: revoke, with: {who: [ann]}}
  - {at: 25s, by: bob, do: delete_room, with: {room: $room}}
  - {at: 30s, by: owner, do: restore_element, with: {element: $room}}
  - {at: 35s, by: ann, do: crash}
  - {by: bob, do: register_device, with: {name: phone}}
  - {at: 80s, by: bob, do: fetch_file, with: {file: $file}, as: fetched}
assert: [{step: fetched, field: data, equals: agenda}]
