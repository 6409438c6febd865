# Right: text and files stay in the trash although the only beacon starts with a clock that is six weeks ahead.
duration: 55s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
faults:
  - {kind: clock-jump, groups: [server], begin: 14s, end: 15s, least: 1000h, most: 1000h}
  - {kind: clock-jump, groups: [server], begin: 29s, end: 30s, least: 1000h, most: 1000h, back: 1}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: the contract}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: contract.txt, media_type: text/plain, data: $0x7369676e6564}, as: file, reply: durable}
  - {at: 4s, by: ann, do: delete_message, with: {message: $message}, reply: final}
  - {at: 13s, by: server, do: crash}
  - {at: 16s, by: server, do: restart}
  - {at: 20s, by: bob, do: create_channel, with: {name: yard}, reply: final}
  - {at: 35s, by: ann, do: restore_element, with: {element: $message}, reply: final}
  - {at: 42s, by: ann, do: crash}
  - {at: 45s, by: bob, do: fetch_attachment, with: {attachment: $file}, as: fetched}
assert:
  - {groups: [bob], view: view_channel, with: {channel: $hall}, contains_text: [the contract, contract.txt]}
  - {step: fetched, field: state, equals: done}
