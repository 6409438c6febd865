# Right: a new owner gets the earlier answers and grades them. The owner who has resigned reads nothing newer.
duration: 24s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1}
  - {name: dan, count: 1, role: member}
steps:
  - {by: dan, do: create_course, with: {title: Botany}, as: course}
  - {by: dan, do: create_module, with: {course: $course, title: Part one}, as: module}
  - {by: dan, do: create_lesson, with: {module: $module, title: Leaves}, as: lesson}
  - {by: dan, do: create_assignment, with: {lesson: $lesson, title: Test, pass_mark: 60}, as: test}
  - {by: bob, do: submit_assignment, with: {assignment: $test, answer: purple}, as: first}
  - {at: 8s, by: dan, do: revoke, with: {who: dan}}
  - {by: ann, do: grant, with: {who: cat, role: member}}
  - {by: ann, do: grant, with: {who: cat, role: owner}}
  - {at: 14s, by: ann, do: demote, with: {who: ann, role: admin}}
  - {at: 18s, by: cat, do: grade_submission, with: {submission: $first, score: 10, feedback: look again}}
  - {by: bob, do: submit_assignment, with: {assignment: $test, answer: green}}
  - {by: ann, do: grade_submission, with: {submission: $first, score: 100}, reply: app-rule}
assert:
  - {groups: [bob, cat], view: view_lesson, with: {lesson: $lesson, learner: $bob}, contains_text: [purple, look again, green]}
  - {groups: [ann], view: view_lesson, with: {lesson: $lesson, learner: $bob}, lacks_text: [look again, green]}
