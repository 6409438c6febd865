about: After an upgrade a private room keeps its members and history, and a course its answers.
duration: 30s
network: {latency: 20ms}
charters: [{space: project, version: 2}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: pay}, as: pay}
  - {by: bob, do: create_room, with: {title: Pay, kind: private, channel: $pay}, as: room}
  - {by: bob, do: add_room_member, with: {room: $room, user: $cat}}
  - {by: bob, do: add_room_member, with: {room: $room, user: $dan}}
  - {at: 5.8s, by: dan, do: send_message, with: {channel: $pay, text: by one who was removed}}
  - {at: 6.5s, by: bob, do: remove_room_member, with: {room: $room, user: $dan}}
  - {at: 7s, by: bob, do: send_message, with: {channel: $pay, text: before the upgrade}}
  - {at: 7.5s, by: bob, do: create_course, with: {title: Sums}, as: course}
  - {by: bob, do: create_module, with: {course: $course, title: One}, as: module}
  - {by: bob, do: create_lesson, with: {module: $module, title: Adding}, as: lesson}
  - {by: bob, do: create_assignment, with: {lesson: $lesson, title: Two and two, pass_mark: 50}, as: assignment}
  - {at: 12s, by: cat, do: submit_assignment, with: {assignment: $assignment, answer: four at least}, as: answer}
  - {at: 13s, by: cat, do: cut}
  - {at: 14s, by: ann, do: upgrade_space, reply: final}
  - {at: 16s, by: cat, do: send_message, with: {channel: $pay, text: concurrent with the upgrade}, reply: accepted}
  - {at: 17s, by: bob, do: grade_submission, with: {submission: $answer, score: 90, feedback: exactly four}, reply: final}
  - {at: 18s, do: heal}
  - {at: 26s, by: cat, do: send_message, with: {channel: $pay, text: after the upgrade}, reply: final}
  - {at: 27s, by: dan, do: send_message, with: {channel: $pay, text: still removed}, reply: denied}
assert:
  - groups: [bob, cat]
    view: view_room
    with: {room: $room}
    field: messages.text
    equals: [by one who was removed, before the upgrade, concurrent with the upgrade, after the upgrade]
  - {groups: [cat], view: view_lesson, with: {lesson: $lesson}, contains_text: four at least}
  - {groups: [cat], view: view_lesson, with: {lesson: $lesson}, contains_text: exactly four}
