# The next step adapts to a failed quiz, and only the teacher's grade unlocks the next lesson.
about: Bob fails Ann's quiz, passes it at the second attempt, and completes the course.
duration: 24s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 3, role: member}
steps:
  - {by: ann, do: create_course, with: {title: Sailing}, as: course}
  - {by: ann, do: create_module, with: {course: $course, title: Basics}, as: basics}
  - {by: ann, do: create_lesson, with: {module: $basics, title: Knots}, as: knots}
  - {by: ann, do: create_lesson, with: {module: $basics, title: Mooring}, as: mooring}
  - {by: ann, do: add_prerequisite, with: {lesson: $mooring, requires: $knots}}
  - {by: ann, do: add_prerequisite, with: {lesson: $knots, requires: $mooring}, reply: app-rule}
  - {by: ann, do: create_assignment, with: {lesson: $knots, title: Quiz, pass_mark: 60}, as: quiz}

  - {at: 10s, by: bob, do: complete_lesson, with: {lesson: $knots}}
  - {by: bob, do: submit_assignment, with: {assignment: $quiz, answer: granny knot}, as: first}
  - {by: bob, do: grade_submission, with: {submission: $first, score: 100}, reply: app-rule}
  - {by: ann, do: grade_submission, with: {submission: $first, score: 20}}
  - {by: bob, do: complete_lesson, with: {lesson: $mooring}, reply: app-rule}
  - {at: 16s, by: bob, do: submit_assignment, with: {assignment: $quiz, answer: bowline}, as: second}
  - {at: 18s, by: ann, do: grade_submission, with: {submission: $second, score: 90}}
  - {at: 20s, by: bob, do: complete_lesson, with: {lesson: $mooring}}
assert:
  - {name: review, at: 15s, groups: [bob], view: view_course, with: {course: $course}, field: course.next.action, equals: review}
  - {name: own-progress, groups: [ann], view: view_course, with: {course: $course}, field: modules.0.lessons.state, equals: [open, locked]}
  - name: completed
    groups: [ann, bob]
    view: view_gradebook
    with: {course: $course}
    field: learners.0.standing
    contains: {complete: true, average: 90}
