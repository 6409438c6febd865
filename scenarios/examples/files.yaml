# Content outlives its author and its first beacons, which hold no keys. docs/lgos/content.md describes the promise.
about: Ann shares a file, an attachment and an imported image, and leaves for good. The space moves, and Bob still gets all three.
duration: 65s
spaces: [project]
charters:
  - {space: project, sealed: shared}
placements:
  - {space: project, on: [first]}
groups:
  - {name: ann, count: 1, role: member, device: laptop}
  - {name: bob, count: 1, role: owner}
  - {name: cat, count: 1, role: guest}
  - {name: first, count: 3, beacon: true}
  - {name: second, count: 3, beacon: true}
waive:
  - {checker: linearizability, why: the story makes no quorum read}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: plans}, as: channel}
  - {by: ann, do: create_room, with: {title: Plans, kind: guild, channel: $channel}, as: room}
  - {by: ann, do: register_device, with: {name: desktop}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {by: ann, do: offer_file, with: {room: $room, name: agenda, data: 6167656e646120666f72204d6f6e646179}, as: file, reply: durable}
  - {by: ann, do: send_message, with: {channel: $channel, text: the latencies}, as: message}
  - by: ann
    do: add_attachment
    with: {message: $message, name: offices.csv, media_type: text/csv, data: {path: offices.csv}}
    as: attachment
    reply: durable
  - by: ann
    do: ingest_file
    with: {file: "<h1>Survey</h1><img alt=sketch src='data:image/png;base64,c2tldGNo'>", durable: true}
    as: survey
  - {at: 14s, by: ann, do: crash}
  - {by: first, do: crash, with: {power: true}}
  - {by: first, do: restart}
  - {at: 36s, by: bob, do: place_space, with: {beacons: [second], acks: 2}}
  - {at: 46s, by: first, do: crash}
  - {at: 50s, by: bob, do: fetch_file, with: {file: $file}, as: agenda}
  - {by: cat, do: fetch_attachment, with: {attachment: $attachment}}
  - {by: bob, do: fetch_image, with: {document: $survey.document, src: $survey.images.0.src}, as: image}
assert:
  - {step: agenda, field: data, equals: agenda for Monday}
  - {step: image, field: data, equals: sketch}
  - {metric: files fetched, equals: 3}
