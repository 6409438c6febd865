# Right: Bob may write only in one channel, also in a private room's. A narrower policy takes the write that crosses it and that
# it does not permit, and leaves the other. Dan joins later, and sees the same.
duration: 28s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_channel, with: {name: pay}, as: pay}
  - {by: ann, do: create_room, with: {title: Pay, kind: private, channel: $pay}, as: room}
  - {by: ann, do: grant, with: {who: bob, role: member, policy: [{under: $pay}]}}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {at: 8s, by: bob, do: send_message, with: {channel: $pay, text: helo}, as: message}
  - {by: bob, do: edit_message, with: {message: $message, text: hello}}
  - {by: bob, do: send_message, with: {channel: $hall, text: hello}, reply: rights}
  - {at: 13s, by: cat, do: cut}
  - {by: ann, do: demote, with: {who: cat, role: member, policy: [{types: [Task]}]}}
  - {by: cat, do: create_task, with: {title: Permitted}}
  - {by: cat, do: create_goal, with: {title: Forbidden}}
  - {at: 18s, do: heal}
  - {at: 22s, by: ann, do: grant, with: {who: dan, role: member}}
  - {at: 26s, by: dan, do: view_goals}
assert:
  - {groups: [ann], view: view_channel, with: {channel: $pay}, contains_text: hello}
  - {groups: [ann, cat, dan], view: view_kanban, contains_text: Permitted}
  - {groups: [ann, cat, dan], view: view_goals, lacks_text: Forbidden}
  - {groups: [cat], view: view_invalidated, contains_text: Forbidden}
