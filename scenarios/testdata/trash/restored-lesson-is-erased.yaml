# Right: a lesson whose module is in the trash too can be restored only after that, and then keeps its title.
duration: 80s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_course, with: {title: Sums}, as: course}
  - {by: ann, do: create_module, with: {course: $course, title: One}, as: module}
  - {by: ann, do: create_lesson, with: {module: $module, title: Adding fractions}, as: lesson}
  - {at: 8s, by: ann, do: delete_lesson, with: {lesson: $lesson}}
  - {at: 9s, by: ann, do: delete_module, with: {module: $module}}
  - {at: 15s, by: ann, do: restore_element, with: {element: $lesson}, reply: app-rule}
  - {by: ann, do: restore_element, with: {element: $module}}
  - {by: ann, do: restore_element, with: {element: $lesson}, reply: final}
assert:
  - {name: no-blank-lesson, groups: [ann], query: Lesson, field: title, equals: [Adding fractions]}
