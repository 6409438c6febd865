# Right: a former beacon that cannot read a file's deletion is told of it, and removes its copy.
duration: 20s
tail: 10m
charters: [{space: project, version: 2}]
placements: [{space: project, on: [first], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: first, count: 1, beacon: true}
  - {name: second, count: 1, beacon: true, all: true}
steps:
  - {by: ann, do: create_channel, with: {name: den}, as: den}
  - {by: ann, do: create_room, with: {title: Den, kind: private, channel: $den}, as: room}
  - {by: ann, do: register_device, with: {name: desk}}
  - {by: ann, do: offer_file, with: {room: $room, name: notes, data: c0ffee}, as: file, reply: durable}
  - {at: 8s, by: ann, do: place_space, with: {beacons: [second], acks: 1}}
  - {at: 15s, by: ann, do: withdraw_file, with: {file: $file}}
