# Right: what is restored offline in time keeps its text in every application, and can go to the trash again. What is restored too late does not.
duration: 110s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: the great hall}, as: hall}
  - {by: bob, do: send_message, with: {channel: $hall, text: the first wording}, as: m}
  - {by: bob, do: edit_message, with: {message: $m, text: the second wording}}
  - {by: bob, do: create_channel, with: {name: board}, as: board}
  - {by: bob, do: create_room, with: {title: Board of directors, kind: private, channel: $board}, as: room}
  - {by: bob, do: send_message, with: {channel: $board, text: the terms of the merger}, as: secret}
  - {by: bob, do: create_goal, with: {title: Launch in spring}, as: goal}
  - {by: bob, do: create_goal, with: {title: Restored too late}, as: late}
  - {by: bob, do: create_course, with: {title: Sums}, as: course}
  - {by: bob, do: create_module, with: {course: $course, title: Adding fractions}}
  - {at: 14s, by: bob, do: graph_delete, with: {element: $hall}}
  - {by: bob, do: delete_message, with: {message: $secret}}
  - {by: bob, do: delete_room, with: {room: $room}}
  - {by: bob, do: delete_goal, with: {goal: $goal}}
  - {by: bob, do: delete_goal, with: {goal: $late}}
  - {by: bob, do: delete_course, with: {course: $course}, reply: final}
  - {at: 24s, by: bob, do: cut}
  - {at: 26s, by: bob, do: restore_element, with: {element: $hall}}
  - {by: bob, do: restore_element, with: {element: $room}}
  - {by: bob, do: restore_element, with: {element: $secret}}
  - {by: bob, do: restore_element, with: {element: $goal}}
  - {by: bob, do: restore_element, with: {element: $course}}
  - {at: 65s, by: bob, do: restore_element, with: {element: $late}}
  - {at: 70s, do: heal}
  - {at: 90s, by: bob, do: delete_goal, with: {goal: $goal}, reply: final}
  - {at: 95s, by: bob, do: view_trash}
  - {by: bob, do: restore_element, with: {element: $goal}}
  - {by: ann, do: view_channel, with: {channel: $hall}}
  - {by: ann, do: view_hub}
  - {by: bob, do: view_room, with: {room: $room}}
assert:
  - {groups: [ann, bob], view: view_channel, with: {channel: $hall}, field: messages.text, equals: [the second wording]}
  - {groups: [bob], view: view_channel, with: {channel: $board}, field: messages.text, equals: [the terms of the merger]}
  - {groups: [bob], view: view_room, with: {room: $room}, contains_text: Board of directors}
  - {groups: [ann], query: Goal, field: title, equals: [Launch in spring, ""]}
  - {groups: [ann], query: Module, field: title, equals: [Adding fractions]}
