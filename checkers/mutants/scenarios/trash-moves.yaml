about: A space with a deleted file moves to new beacons.
duration: 60s
placements: [{space: project, on: [old]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: old, count: 3, beacon: true}
  - {name: new, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: bob, do: send_message, with: {channel: $hall, text: the signed contract}, as: m}
  - {by: bob, do: add_attachment, with: {message: $m, name: contract.txt, media_type: text/plain, data: $0x7369676e6564}, as: file, reply: durable}
  - {at: 10s, by: bob, do: delete_message, with: {message: $m}}
  - {at: 15s, by: bob, do: crash}
  - {at: 20s, by: ann, do: place_space, with: {beacons: [new], acks: 2}}
