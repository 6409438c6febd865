# Right: a task is assigned to a user, whatever the user is called, and the user is notified.
duration: 14s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: eve, count: 1}
steps:
  - {by: cat, do: create_task, with: {title: Paint}, as: paint}
  - {by: cat, do: create_task, with: {title: Sweep}, as: sweep}
  - {by: cat, do: assign_member, with: {task: $paint, user: ann}}
  - {by: cat, do: assign_member, with: {task: $paint, user: bob}}
  - {by: cat, do: assign_member, with: {task: $sweep, user: bob}}
  - {by: cat, do: assign_member, with: {task: $sweep, user: bob}, reply: no-change}
  - {by: cat, do: assign_member, with: {task: $sweep, user: eve}, reply: not-found}
assert:
  - {groups: [cat], view: view_kanban, with: {subscribe: true}, field: columns.0.cards.assignee, equals: [$bob, $bob]}
  - {groups: [cat], view: view_load, with: {subscribe: true}, field: resources.1, contains: {user: $bob, tasks: 2}}
  - {groups: [bob], view: view_hub, with: {subscribe: true}, field: notifications.reason, equals: [assigned, assigned]}
  - {groups: [bob], view: view_hub, with: {subscribe: true}, field: unread, equals: 2}
