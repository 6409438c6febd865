# A dependency cycle that neither author could see: each side of a partition adds one half of it.
about: Ann and Bob plan a launch, and close a cycle across a partition.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 3, role: member}
faults:
  - {kind: partition, groups: [bob], begin: 10s, end: 14s}
steps:
  - {by: ann, do: create_goal, with: {title: Launch, deadline: 8}, as: launch}
  - {by: ann, do: create_task, with: {title: Design, part_of: $launch, estimate: 2}, as: design}
  - {by: ann, do: create_task, with: {title: Build, part_of: $launch, estimate: 5}, as: build}
  - {by: ann, do: create_task, with: {title: Manual, part_of: $launch, estimate: 3}, as: manual}
  - {by: ann, do: add_dependency, with: {task: $build, depends_on: $design}}
  - {by: ann, do: add_dependency, with: {task: $design, depends_on: $build}, reply: app-rule}
  - {at: 9s, by: bob, do: update_goal, with: {goal: $launch, deadline: 30}, reply: app-rule}

  - {at: 11s, by: ann, do: add_dependency, with: {task: $manual, depends_on: $build}}
  # Bob writes twice before his dependency, which so has the later clock.
  - {at: 11s, by: bob, do: update_task, with: {task: $design, status: doing}}
  - {at: 11500ms, by: bob, do: update_task, with: {task: $manual, priority: 2}}
  - {at: 12s, by: bob, do: add_dependency, with: {task: $build, depends_on: $manual}}
assert:
  - {at: 13s, groups: [bob], view: view_timeline, field: critical_path.title, equals: [Manual, Build]}
  - {name: cycle-broken, groups: [ann, bob], view: view_dependencies, field: edges.suspended, equals: [false, false, true]}
  - {name: critical-path, groups: [ann, bob], view: view_timeline, with: {goal: $launch}, field: critical_path.title, equals: [Design, Build, Manual]}
  - {name: late, groups: [ann, bob], view: view_progress, with: {goal: $launch}, field: goal.progress, contains: {finish: 10, late: true}}
