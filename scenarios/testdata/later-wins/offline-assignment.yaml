about: A task that is moved to another goal a minute later on an offline device ends up there.
duration: 80s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_goal, with: {title: Spring}, as: spring}
  - {by: ann, do: create_goal, with: {title: Summer}, as: summer}
  - {by: ann, do: create_task, with: {title: Paint the fence}, as: task}
  - {at: 8s, by: bob, do: cut}
  - {by: ann, do: update_task, with: {task: $task, status: doing}}
  - {by: ann, do: move_task, with: {task: $task, part_of: $spring}}
  - {at: 70s, by: bob, do: move_task, with: {task: $task, part_of: $summer}}
  - {do: heal}
assert:
  - {groups: [ann, bob, cat], view: view_kanban, with: {goal: $summer}, field: columns.cards, contains_text: Paint the fence}
