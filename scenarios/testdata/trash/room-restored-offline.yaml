# Right: a room and a document that their author restores offline, in time, get their files and images back once.
duration: 90s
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
  - {by: ann, do: register_device, with: {name: desktop}}
  - {by: bob, do: register_device, with: {name: laptop}}
  - {by: ann, do: offer_file, with: {room: $room, name: seating, data: $0x726f772031}, reply: durable}
  - {by: ann, do: create_document, with: {title: Album}, as: album}
  - {by: ann, do: add_image, with: {document: $album, data: $0x616263}, reply: durable}
  - {at: 8s, by: ann, do: delete_room, with: {room: $room}, reply: final}
  - {by: ann, do: delete_document, with: {document: $album}, reply: final}
  - {at: 16s, by: ann, do: cut}
  - {by: ann, do: restore_element, with: {element: $room}}
  - {by: ann, do: restore_element, with: {element: $album}}
  - {at: 55s, do: heal}
  - {at: 80s, by: ann, do: cut}
  - {by: bob, do: view_room, with: {room: $room}, as: shown}
  - {by: bob, do: fetch_file, with: {file: $shown.files.0.file}}
  - {by: bob, do: fetch_image, with: {document: $album, src: "sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"}}
assert:
  - {groups: [ann, bob], view: view_room, with: {room: $room}, field: files.name, equals: [seating]}
