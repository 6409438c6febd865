about: Bob writes in a private room while Ann, who is cut off, removes him from the space. He recovers his text, also after a restart.
duration: 30s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: pay}, as: pay}
  - {by: ann, do: create_room, with: {title: Pay, kind: private, channel: $pay}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {at: 6s, by: ann, do: cut}
  - {by: bob, do: send_message, with: {channel: $pay, text: "canary:dzbjxrrxjbzdndzbjxrrxjbzdndzbjxr"}}
  - {by: ann, do: revoke, with: {who: bob}}
  - {by: ann, do: heal}
  - {at: 20s, by: bob, do: crash}
  - {by: bob, do: restart}
  - {at: 25s, by: cat, do: view_invalidated}
assert:
  - {groups: [ann], view: view_channel, with: {channel: $pay}, field: count, equals: 0}
  - {groups: [bob], view: view_invalidated, field: count, equals: 1}
  - {groups: [bob], view: view_invalidated, field: writes.0.kind, equals: send_message}
  - {groups: [bob], view: view_invalidated, field: writes.0.reason, equals: revoked}
  - {groups: [bob], view: view_invalidated, field: writes.0.changes, contains: {property: text, value: "canary:dzbjxrrxjbzdndzbjxrrxjbzdndzbjxr"}}
  - {groups: [ann, cat], view: view_invalidated, lacks: canary}
