# Right: only Bob and the lost server knew that his document was final, so no node can keep Ann's force and revocation from undoing it.
# A quorum read and the next move miss his durable edit too. The checkers accept all three.
duration: 50s
placements: [{space: project, on: [old], beacons: 1}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: old, count: 1, beacon: true}
  - {name: new, count: 1, beacon: true}
  - {name: next, count: 1, beacon: true}
faults:
  - {kind: tab-crash, groups: [old], begin: 10s, end: 11s, lasting: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall, reply: final}
  - {at: 3s, by: bob, do: send_message, with: {channel: $hall, text: hello}, as: hello, reply: final}
  - {at: 6s, by: bob, do: cut, with: {from: [ann, new, next]}}
  - {at: 6s, by: old, do: cut, with: {from: [ann, new, next]}}
  - {at: 7s, by: bob, do: create_document, with: {title: Annual report}, reply: final}
  - {at: 8s, by: bob, do: edit_message, with: {message: $hello, text: good morning}, reply: durable}
  - {at: 14s, by: ann, do: force_checkpoint, with: {beacons: [new]}, reply: final}
  - {at: 17s, by: ann, do: view_quorum, with: {element: $hello}}
  - {at: 19s, by: ann, do: place_space, with: {beacons: [next], acks: 1}}
  - {at: 24s, by: ann, do: revoke, with: {who: bob}, reply: final}
  - {at: 30s, do: heal}
assert:
  - {name: undone, groups: [ann], query: Document, equals: 0}
