// Package learn is the application for courses: their modules, lessons and assignments, and each learner's progress
// (APP-LEARN). docs/lgos/apps/learn.md introduces it.
//
// # Types
//
// Course, Module, Lesson and Assignment have the registers that their update_… requests set, and each is permanently part_of
// the one before. A lesson's "prerequisite" is a lesson of any course, with cycles broken as in Goals.
//
// Lessons and assignments are completed_by an immutable ProgressRecord, which belongs to its signer and counts only for
// relations that its own operation created, so nobody can attach it to another lesson. A submission's record has "answer".
// One that "grades" it has "score" and "feedback", and the newest counts.
//
// Under charter version 3 a submission is part_of its assignment instead. It and its grades are private to the learner, the
// teacher and the owners, later owners too. Anyone else's views show the learner as having submitted nothing.
//
// # Completion and the next step
//
//   - An assignment: "passed" if any submission's grade reaches the pass mark. Otherwise "open" without a submission,
//     "submitted" if the last has no grade, or "failed".
//   - A lesson: "locked" while a prerequisite is not complete; "complete" once studied and all its assignments are passed;
//     otherwise "started" or "open".
//   - A course: "complete" once the "required" percentage of its lessons that are not optional is complete.
//
// Under version 3, what is finished stays finished. A learner's work is measured against the course as the learner knew it,
// and against each later version of it. One success is enough, so only a lower grade takes a pass away. A finished course
// keeps its counts, and a begun lesson is never locked. A deletion that was restored does not count.
//
// The next step considers required lessons, optional ones if the average score is below 70, and their prerequisites. It
// prefers a failed assignment ("retry", or "review" below half the pass mark), then "study" or "submit", then "wait" for a
// grade. It is "done" for a complete course, and "none" if nothing is left to do in an incomplete one.
//
// # Views
//
// "limit" is at most 1,000. An absent element is null.
//
//	STANDING  {required, completed, percent, complete, studied, average}   counts of lessons; average score, or null
//	          It and an assignment also have last_grade, an element, if they show a private grade
//	NEXT      {action, lesson, assignment}                                 each {element, state, type, app, title} or null
//	COURSE    {course, title, teacher, lessons, standing: STANDING, next: NEXT, links, hints}    lessons is a count
//	LESSON    {lesson, title, minutes, optional, state, studied, prerequisites: [{lesson, title, suspended}],
//	           assignments: [{assignment, title, pass_mark, state, attempts, score}], links, hints,   the best score, or null
//	           texts: [reference]}   from release 5: the teacher's links with the label source
//	SUBMISSION {submission, assignment, learner, answer, score, feedback}  score is null without a grade
//
//	view_courses {learner, limit}          the newest courses
//	  {courses: [COURSE], count}
//	view_course {course!, learner}
//	  {course: COURSE, modules: [{module, title, lessons: [LESSON]}]}
//	view_lesson {lesson!, learner, limit}  the learner's newest submissions
//	  {lesson: LESSON, submissions: [SUBMISSION]}
//	view_gradebook {course!, limit}        learners by identity; the oldest submissions without a grade
//	  {learners: [{learner, standing: STANDING}], pending: [SUBMISSION]}
//
// # Limits
//
//   - A lesson cannot move to another module. Owners' prerequisites cannot be removed by the teacher.
//   - build_course takes at most 24 lessons in 8 modules.
//   - An assignment's question is its title, of up to 200 bytes.
//   - A change recomputes a learner's states in time linear in the space's lessons, times the changes of the learner's
//     courses.
//
// # The agent
//
// "course {document}" makes modules of top-level sections and lessons of subsections, and merges the shortest until the
// course fits. It outputs "course" and the number of "lessons". It skips front and back matter only by English titles, and
// needs headings or a model.
//
// # Lessons
//
// A lesson's text is the documents or sections that its teacher links with the label "source". A Byzantine learner can
// claim to have known an earlier version of the course.
//
// A lesson added concurrently with its module's deletion is in no course until the node of its author or of the deleter
// restores the module, which it does unasked. That needs version 3, and the module must still be in the trash.
package learn
