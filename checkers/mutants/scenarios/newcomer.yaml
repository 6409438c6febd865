about: Under secret history, a newcomer takes part in a channel, a room, a document, a goal and a course that are older.
duration: 32s
spaces: [club]
charters: [{space: club, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: new, count: 1}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_channel, with: {name: gone}, as: gone}
  - {by: ann, do: graph_delete, with: {element: $gone}}
  - {by: ann, do: create_channel, with: {name: board}, as: board}
  - {by: ann, do: create_room, with: {title: Board, kind: private, channel: $board}, as: room}
  - {by: ann, do: send_message, with: {channel: $hall, text: earlier}}
  - {by: ann, do: send_message, with: {channel: $board, text: earlier}}
  - {by: ann, do: create_document, with: {title: Notes}, as: notes}
  - {by: ann, do: create_goal, with: {title: Launch}, as: goal}
  - {by: ann, do: create_task, with: {title: Book, part_of: $goal}, as: task}
  - {by: ann, do: create_course, with: {title: Go}, as: course}
  - {by: ann, do: create_module, with: {title: Basics, course: $course}, as: module}
  - {by: ann, do: create_lesson, with: {title: Types, module: $module}, as: lesson}
  - {by: ann, do: grant, with: {who: new, role: member}}
  - {by: ann, do: add_room_member, with: {room: $room, user: $new}}
  - {by: ann, do: send_message, with: {channel: $hall, text: welcome}}
  - {by: ann, do: send_message, with: {channel: $board, text: welcome}}
  - {by: new, do: send_message, with: {channel: $hall, text: thanks}, reply: any}
  - {by: new, do: send_message, with: {channel: $board, text: thanks}, reply: any}
  - {by: new, do: rename_document, with: {document: $notes, title: Minutes}, reply: any}
  - {by: new, do: update_task, with: {task: $task, status: done}, reply: any}
  - {by: new, do: complete_lesson, with: {lesson: $lesson}, reply: any}
assert:
  - {groups: [new], view: view_channel, with: {channel: $hall}, field: messages.text, equals: [welcome, thanks]}
  - {groups: [new], view: view_room, with: {room: $room}, field: messages.text, equals: [welcome, thanks]}
  - {groups: [ann], view: view_room, with: {room: $room}, field: messages.text, equals: [earlier, welcome, thanks]}
  - {groups: [new], view: view_inbox, field: channel_count, equals: 2}
  - {groups: [ann, new], view: view_documents, field: documents.title, equals: [Minutes]}
  - {groups: [ann, new], view: view_goals, field: goals.progress.done, equals: [1]}
  - {groups: [ann, new], query: 'ProgressRecord | count', equals: 1}
