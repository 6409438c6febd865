# Right: what an agent posts after it has seen a learner's score is for that learner alone.
duration: 16s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_course, with: {title: Sailing}, as: course}
  - {by: ann, do: create_module, with: {course: $course, title: Basics}, as: module}
  - {by: ann, do: create_lesson, with: {module: $module, title: Knots}, as: lesson}
  - {by: ann, do: create_assignment, with: {lesson: $lesson, title: Exam, pass_mark: 60}, as: exam}
  - {by: bob, do: submit_assignment, with: {assignment: $exam, answer: bowline}, as: answer}
  - {by: ann, do: grade_submission, with: {submission: $answer, score: 90}}
  - {at: 10s, by: bob, do: run_agent, with: {agent: linker, args: {element: $course}}}
assert:
  - {groups: [bob], query: 'Hint | count', equals: 1}
  - {groups: [ann, cat], query: 'Hint | count', equals: 0}
