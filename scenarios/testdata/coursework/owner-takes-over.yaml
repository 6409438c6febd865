# Right: the teacher and the owner read an answer, and an admin does not. Once the teacher has gone, the owner grades and
# changes the course, and the teacher reads nothing newer.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: admin}
  - {name: dan, count: 1, role: member}
steps:
  - {by: dan, do: create_course, with: {title: Botany}, as: course}
  - {by: dan, do: create_module, with: {course: $course, title: Part one}, as: module}
  - {by: dan, do: create_lesson, with: {module: $module, title: Leaves}, as: lesson}
  - {by: dan, do: create_assignment, with: {lesson: $lesson, title: Test, pass_mark: 60}, as: test}
  - {by: bob, do: submit_assignment, with: {assignment: $test, answer: purple}, as: first}
  - {by: cat, do: update_course, with: {course: $course, title: Mine}, reply: app-rule}
  - {at: 9s, by: ann, do: revoke, with: {who: dan}}
  - {by: ann, do: grade_submission, with: {submission: $first, score: 10, feedback: look again}}
  - {by: bob, do: submit_assignment, with: {assignment: $test, answer: green}, as: second}
  - {by: ann, do: grade_submission, with: {submission: $second, score: 80}}
  - {by: ann, do: update_course, with: {course: $course, title: Plants}}
  - {by: ann, do: create_lesson, with: {module: $module, title: Roots}, as: roots}
  - {by: ann, do: add_prerequisite, with: {lesson: $roots, requires: $lesson}}
assert:
  - {at: 8s, groups: [ann, dan], view: view_gradebook, with: {course: $course}, contains_text: purple}
  - {groups: [ann, bob], view: view_lesson, with: {lesson: $lesson, learner: $bob}, contains_text: [purple, look again, green, passed]}
  - {groups: [bob, cat], view: view_course, with: {course: $course}, contains_text: [Plants, Roots]}
  - {groups: [cat], query: 'ProgressRecord | count', equals: 0}
  - {groups: [dan], query: '*[*~"green"] | count', equals: 0}
