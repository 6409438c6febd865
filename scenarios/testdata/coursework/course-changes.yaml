# Right: Bob has finished, and Cat finishes offline while the course changes. Both stay finished. Dan, who comes later, has
# more to do. A lower grade still takes a pass away.
duration: 34s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
steps:
  - {by: ann, do: create_course, with: {title: Botany}, as: course}
  - {by: ann, do: create_module, with: {course: $course, title: Part one}, as: module}
  - {by: ann, do: create_lesson, with: {module: $module, title: Leaves}, as: leaves}
  - {by: ann, do: create_assignment, with: {lesson: $leaves, title: Test, pass_mark: 60}, as: test}
  - {by: ann, do: create_lesson, with: {module: $module, title: Roots}, as: roots}
  - {by: ann, do: create_lesson, with: {module: $module, title: Moss, optional: true}, as: moss}
  - {by: bob, do: complete_lesson, with: {lesson: $leaves}}
  - {by: bob, do: complete_lesson, with: {lesson: $roots}}
  - {by: bob, do: submit_assignment, with: {assignment: $test, answer: green}, as: answer}
  - {by: ann, do: grade_submission, with: {submission: $answer, score: 70}}
  - {at: 13s, by: cat, do: cut}
  - {by: cat, do: complete_lesson, with: {lesson: $leaves}}
  - {by: ann, do: create_assignment, with: {lesson: $roots, title: Dig, pass_mark: 50}}
  - {by: ann, do: update_assignment, with: {assignment: $test, pass_mark: 90}}
  - {by: ann, do: update_lesson, with: {lesson: $moss, optional: false}}
  - {by: ann, do: create_lesson, with: {module: $module, title: Seeds}, as: seeds}
  - {by: ann, do: add_prerequisite, with: {lesson: $leaves, requires: $seeds}}
  - {by: cat, do: complete_lesson, with: {lesson: $roots}}
  - {by: cat, do: submit_assignment, with: {assignment: $test, answer: flat}, as: late}
  - {at: 23s, do: heal}
  - {by: dan, do: complete_lesson, with: {lesson: $roots}}
  - {at: 28s, by: ann, do: grade_submission, with: {submission: $late, score: 70}}
  - {at: 29s, by: ann, do: delete_lesson, with: {lesson: $moss}}
  - {at: 32s, by: ann, do: grade_submission, with: {submission: $answer, score: 50}}
assert:
  - {always: 13s..31s, groups: [bob], view: view_course, with: {course: $course, subscribe: true}, field: course.standing.percent, equals: 100}
  - {groups: [cat], view: view_course, with: {course: $course, subscribe: true}, field: course.standing, contains: {complete: true, percent: 100}}
  - {groups: [cat], view: view_lesson, with: {lesson: $roots}, field: lesson.state, equals: complete}
  - {groups: [dan], view: view_lesson, with: {lesson: $roots}, field: lesson.state, equals: started}
  - {groups: [dan], view: view_lesson, with: {lesson: $leaves}, field: lesson.state, equals: locked}
  - {groups: [bob], view: view_course, with: {course: $course}, field: course.standing.complete, equals: false}
