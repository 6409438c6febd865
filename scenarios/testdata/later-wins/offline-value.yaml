about: A value that is set a minute later on an offline device wins, though its logical clock is lower.
duration: 80s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_task, with: {title: Paint the fence}, as: task}
  - {at: 4s, by: bob, do: cut}
  - {by: cat, do: create_channel, with: {name: hall}, as: hall}
  - {by: cat, do: send_message, with: {channel: $hall, text: unrelated}}
  - {by: ann, do: update_task, with: {task: $task, status: doing}}
  - {at: 70s, by: bob, do: update_task, with: {task: $task, status: done}}
  - {do: heal}
assert:
  - {groups: [ann, bob, cat], query: Task, field: status, equals: done}
