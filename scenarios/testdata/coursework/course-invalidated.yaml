# Right: Ann removes Dan while she is offline, which undoes his course and his task. What Bob wrote there stays, and Ann grades it.
duration: 32s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 3, role: member}
steps:
  - {at: 3s, by: ann, do: cut}
  - {by: dan, do: build_course, with: {title: Botany, lessons: [{module: One, title: Leaves}, {module: Two, title: Roots}]}, as: course}
  - {by: dan, do: view_course, with: {course: $course}, as: shown}
  - {by: dan, do: create_assignment, with: {lesson: $shown.modules.1.lessons.0.lesson, title: Test, pass_mark: 60}, as: test}
  - {by: dan, do: create_task, with: {title: Dig}, as: task}
  - {by: dan, do: create_task, with: {title: Unused}}
  - {at: 12s, by: bob, do: submit_assignment, with: {assignment: $test, answer: brown}, as: answer, reply: durable}
  - {by: bob, do: update_task, with: {task: $task, title: Dig deeper}}
  - {at: 16s, by: ann, do: revoke, with: {who: dan}}
  - {at: 18s, do: heal}
  - {at: 30s, by: ann, do: grade_submission, with: {submission: $answer, score: 80, feedback: right}}
assert:
  - {groups: [ann, bob], view: view_lesson, with: {lesson: $shown.modules.1.lessons.0.lesson, learner: $bob}, contains_text: [brown, right]}
  - {groups: [ann, bob], view: view_course, with: {course: $course, subscribe: true}, field: course.lessons, equals: 1}
  - {groups: [ann, bob], view: view_kanban, with: {subscribe: true}, field: columns.0.cards.title, equals: Dig deeper}
