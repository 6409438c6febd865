about: With a clock that is an hour slow, a reply follows its question, and a value replaces the one that its author saw.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
faults: [{kind: clock-jump, groups: [bob], begin: 1s, end: 2s, least: 1h, most: 1h, back: 1}]
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_task, with: {title: Paint the fence}, as: task}
  - {by: ann, do: update_task, with: {task: $task, status: doing}}
  - {by: ann, do: send_message, with: {channel: $hall, text: is it painted}}
  - {at: 10s, by: bob, do: update_task, with: {task: $task, status: done}}
  - {by: bob, do: send_message, with: {channel: $hall, text: it is}}
  - {at: 15s, by: cat, do: view_channel, with: {channel: $hall}}
assert:
  - {groups: [ann, bob, cat], query: Task, field: status, equals: done}
  - {groups: [ann, bob, cat], view: view_inbox, field: channels.0.latest.text, equals: it is}
