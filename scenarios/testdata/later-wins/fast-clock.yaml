about: A checkpoint bounds a clock that is a day fast. What an offline device writes a minute later wins against its writes.
duration: 95s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
faults: [{kind: clock-jump, groups: [cat], begin: 1s, end: 2s, least: 24h, most: 24h}]
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_task, with: {title: Paint the fence}, as: task}
  - {by: ann, do: view_channel, with: {channel: $hall, subscribe: true}}
  - {by: ann, do: view_chat, with: {channel: $hall, subscribe: true}}
  - {at: 8s, by: bob, do: cut}
  - {by: cat, do: update_task, with: {task: $task, status: doing}}
  - {by: cat, do: send_message, with: {channel: $hall, text: I am on it}}
  - {by: ann, do: send_message, with: {channel: $hall, text: thank you}}
  - {at: 75s, by: bob, do: update_task, with: {task: $task, status: done}}
  - {by: bob, do: send_message, with: {channel: $hall, text: it is painted}}
  - {do: heal}
assert:
  - {groups: [ann, bob, cat], query: Task, field: status, equals: done}
  - {groups: [ann, bob, cat], view: view_channel, with: {channel: $hall}, field: messages.text, equals: [I am on it, thank you, it is painted]}
