# Two users set a value without seeing each other's write. No host can know that the later one's clock is an hour slow.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
faults:
  - {kind: clock-jump, groups: [bob], begin: 1s, end: 2s, least: 1h, most: 1h, back: 1}
  - {kind: offline, groups: [bob], begin: 4s, end: 10s}
steps:
  - {at: 3s, by: ann, do: create_task, with: {title: Paint the fence}, as: task}
  - {at: 5s, by: ann, do: update_task, with: {task: $task, status: doing}}
  - {at: 9s, by: bob, do: update_task, with: {task: $task, status: done}}
