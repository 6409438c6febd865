# Right: a learner answers from a phone, and the teacher grades from a tablet. Each reads what its user does, until it is recalled.
duration: 28s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: tablet, count: 1}
steps:
  - {by: dan, do: create_course, with: {title: Botany}, as: course}
  - {by: dan, do: create_module, with: {course: $course, title: Part one}, as: module}
  - {by: dan, do: create_lesson, with: {module: $module, title: Leaves}, as: lesson}
  - {by: dan, do: create_assignment, with: {lesson: $lesson, title: Test, pass_mark: 60}, as: test}
  - {by: bob, do: submit_assignment, with: {assignment: $test, answer: purple}, as: first}
  - {by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {by: phone, do: accept_link, with: {user: bob}}
  - {by: dan, do: delegate, with: {who: tablet, role: member, device: true}}
  - {by: tablet, do: accept_link, with: {user: dan}}
  - {at: 14s, by: tablet, do: grade_submission, with: {submission: $first, score: 10, feedback: look again}}
  - {by: phone, do: submit_assignment, with: {assignment: $test, answer: yellow}, as: second}
  - {by: dan, do: grade_submission, with: {submission: $second, score: 20}}
  - {at: 21s, by: dan, do: recall, with: {who: tablet}}
  - {by: bob, do: submit_assignment, with: {assignment: $test, answer: green}}
assert:
  - {at: 20s, groups: [tablet], view: view_lesson, with: {lesson: $lesson, learner: $bob}, contains_text: [purple, look again, yellow]}
  - {groups: [bob, dan, phone], view: view_lesson, with: {lesson: $lesson, learner: $bob}, contains_text: [purple, look again, yellow, green]}
  - {groups: [cat], view: view_lesson, with: {lesson: $lesson, learner: $bob}, lacks_text: [purple, look again, yellow, green]}
  - {groups: [tablet], query: 'ProgressRecord[answer~"green"] | count', equals: 0}
