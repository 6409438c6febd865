# Right: a policy that permits only what is under a goal does not permit a relation to an event outside it.
duration: 20s
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_goal, with: {title: Launch}, as: goal}
  - {by: ann, do: create_task, with: {title: Slides, part_of: $goal}, as: task}
  - {by: ann, do: create_event, with: {title: Fair}, as: fair}
  - {by: ann, do: grant, with: {who: bob, role: member, policy: [{under: $goal}]}}
  - {at: 10s, by: bob, do: schedule_task, with: {task: $task, event: $fair}, reply: denied}
