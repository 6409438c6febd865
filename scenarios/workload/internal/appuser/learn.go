package appuser

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

const (
	lessonsStudied    = "lessons studied"
	submissionsGraded = "submissions graded"
	coursesGenerated  = "courses built from a document"
)

// learnRoutine has users teach courses, and follow the recommended steps through those of others.
func learnRoutine() Routine {
	return Routine{
		App: "learn", Claims: []string{lessonsStudied, submissionsGraded}, AgentClaims: []string{coursesGenerated},
		New: func() func(*Session) { return new(scholar).move },
	}
}

// scholar is a user of Learn.
type scholar struct {
	*Session
	founded, generated bool
}

func (u *scholar) move(s *Session) {
	if u.Session = s; s.Agents && !u.generated {
		u.generated = true
		u.writeHandbook()
	}
	overviewOf(s)("view_courses", Fields{"limit": 12}, func(v View) {
		courses := slices.DeleteFunc(v.Maps("courses"), func(c View) bool { return c.Int("lessons") == 0 })
		course, found := Pick(s, courses)
		own, teaches := Pick(s, slices.DeleteFunc(courses, func(c View) bool { return !bytes.Equal(c.Bytes("teacher"), s.Me) }))
		switch choice := u.roll(30); {
		case !found || !u.founded && (s.First || s.Byzantine || choice == 0):
			u.found()
		case teaches && choice < 14:
			u.grade(own.Bytes("course"))
			u.revise(own.Bytes("course"))
		case choice == 14: // the next three are denied to all but the teacher, or for a locked lesson
			u.grade(course.Bytes("course"))
		case choice == 15:
			u.revise(course.Bytes("course"))
		case choice < 20:
			u.browse(course.Bytes("course"))
		default:
			u.follow(course.Bytes("course"), 3)
		}
	})
}

func (u *scholar) roll(n int) int { return u.Rand().IntN(n) }

// found builds a course, adds a module by hand, and tries the course out.
func (u *scholar) found() {
	u.founded = true
	var outline []Fields
	for i := range 3 {
		outline = append(outline, Fields{"module": []string{"Basics", "Practice"}[i/2], "title": fmt.Sprint("Topic ", i+1, u.Canary()), "minutes": 10})
	}
	u.Write("build_course", Fields{"title": "Onboarding" + u.Canary(), "lessons": outline, "sequential": true}, func(course []byte) {
		u.Link(course, "prepares for", "Goal", "Task", "Channel")
		u.Write("create_module", Fields{"course": course, "title": "Start here", "position": -1}, func(module []byte) {
			u.Write("create_lesson", Fields{"module": module, "title": "Entry test" + u.Canary()}, func(test []byte) {
				u.Write("create_lesson", Fields{"module": module, "title": "Drills" + u.Canary(), "optional": true}, func(drills []byte) {
					// As from two windows: the node decides both before either is on its disk.
					u.Write("add_prerequisite", Fields{"lesson": drills, "requires": test}, nil)
					u.Write("add_prerequisite", Fields{"lesson": test, "requires": drills}, nil)
				})
				u.Write("create_assignment", Fields{"lesson": test, "title": "Quiz" + u.Canary(), "pass_mark": 60}, func(quiz []byte) {
					u.Write("complete_lesson", Fields{"lesson": test}, nil)
					u.Write("submit_assignment", Fields{"assignment": quiz, "answer": "Model answer" + u.Canary()}, func([]byte) { u.grade(course) })
				})
			})
		})
	})
}

// writeHandbook writes a document in the editor, and has the agent make a course of it.
func (u *scholar) writeHandbook() {
	var blocks []string
	for i, title := range []string{"Contents", "Safety", "Knots", "Weather", "Navigation", "Charts"} {
		blocks = append(blocks,
			fmt.Sprintf(`{"type":"heading","attrs":{"level":%d},"content":[{"type":"text","text":%q}]}`, []int{1, 1, 2, 2, 1, 2}[i], title),
			fmt.Sprintf(`{"type":"paragraph","content":[{"type":"text","text":%q}]}`, "All about "+title+u.Canary()))
	}
	content := `{"type":"doc","content":[` + strings.Join(blocks, ",") + `]}`
	u.Write("create_document", Fields{"title": "Handbook" + u.Canary(), "content": content}, u.generate)
}

// generate has the agent make a course of a document, and looks at the result.
func (u *scholar) generate(document []byte) {
	u.RunAgent("course", Fields{"document": document}, func(output View) {
		u.Read("view_course", Fields{"course": output.Bytes("course")}, func(v View) {
			if v.Map("course").Int("lessons") == output.Int("lessons") {
				u.Count(coursesGenerated)
			}
		})
	})
}

// follow takes some of the steps that a course recommends.
func (u *scholar) follow(course []byte, steps int) {
	if steps == 0 {
		return
	}
	u.Read("view_course", Fields{"course": course}, func(v View) {
		next := v.Map("course").Map("next")
		switch next.Text("action") {
		case "study":
			u.Write("complete_lesson", Fields{"lesson": next.Map("lesson").Bytes("element")}, func([]byte) {
				u.Count(lessonsStudied)
				u.follow(course, steps-1)
			})
		case "submit", "retry", "review":
			answer := Fields{"assignment": next.Map("assignment").Bytes("element"), "answer": "My answer" + u.Canary()}
			u.Write("submit_assignment", answer, func([]byte) { u.follow(course, steps-1) })
		}
	})
}

// inCourse calls then with a random module of a course, and two random lessons.
func (u *scholar) inCourse(course []byte, then func(module []byte, a, b View)) {
	u.Watch("view_course", Fields{"course": course}, func(v View) {
		var lessons []View
		for _, m := range v.Maps("modules") {
			lessons = append(lessons, m.Maps("lessons")...)
		}
		module, _ := Pick(u.Session, v.Maps("modules"))
		a, _ := Pick(u.Session, lessons)
		if b, found := Pick(u.Session, lessons); found {
			then(module.Bytes("module"), a, b)
		}
	})
}

// browse opens any lesson and works on it, whatever its state.
func (u *scholar) browse(course []byte) {
	u.inCourse(course, func(_ []byte, lesson, _ View) {
		u.Read("view_lesson", Fields{"lesson": lesson.Bytes("lesson")}, func(v View) {
			u.Write("complete_lesson", Fields{"lesson": lesson.Bytes("lesson")}, nil)
			if a, found := Pick(u.Session, v.Map("lesson").Maps("assignments")); found {
				u.Write("submit_assignment", Fields{"assignment": a.Bytes("assignment"), "answer": "A guess" + u.Canary()}, nil)
			}
		})
	})
}

// grade grades the oldest submissions, and looks at a learner's progress.
func (u *scholar) grade(course []byte) {
	u.Watch("view_gradebook", Fields{"course": course, "limit": 8}, func(v View) {
		for _, x := range v.Maps("pending") {
			grade := Fields{"submission": x.Bytes("submission"), "score": 20 * (1 + u.roll(5)), "feedback": "See my notes" + u.Canary()}
			u.Write("grade_submission", grade, func([]byte) { u.Count(submissionsGraded) })
		}
		if row, found := Pick(u.Session, v.Maps("learners")); found {
			u.Read("view_course", Fields{"course": course, "learner": row.Bytes("learner")}, func(View) {})
		}
	})
}

// revise makes one change to a course.
func (u *scholar) revise(course []byte) {
	u.inCourse(course, func(module []byte, a, b View) {
		lesson := a.Bytes("lesson")
		assignment, set := Pick(u.Session, a.Maps("assignments"))
		needed, needs := Pick(u.Session, a.Maps("prerequisites"))
		switch choice := u.roll(14); {
		case choice == 0:
			u.Write("update_course", Fields{"course": course, "required": 50 + 25*u.roll(3)}, nil)
		case choice == 1:
			u.Write("update_module", Fields{"module": module, "position": u.roll(5) - 2}, nil)
		case choice == 2:
			u.Write("update_lesson", Fields{"lesson": lesson, "position": u.roll(5) - 2, "optional": u.roll(3) == 0}, nil)
		case choice == 3:
			u.Write("delete_lesson", Fields{"lesson": lesson}, nil)
		case choice == 4:
			u.draftAndDiscard()
		case choice < 7 && needs:
			u.Write("remove_prerequisite", Fields{"lesson": lesson, "requires": needed.Bytes("lesson")}, nil)
		case choice < 10:
			u.Write("add_prerequisite", Fields{"lesson": lesson, "requires": b.Bytes("lesson")}, nil)
		case choice == 10:
			u.Find(func(other []byte) { u.Write("add_prerequisite", Fields{"lesson": lesson, "requires": other}, nil) }, "Lesson")
		case set:
			u.Write("update_assignment", Fields{"assignment": assignment.Bytes("assignment"), "pass_mark": 20 * u.roll(5)}, nil)
		default:
			u.Write("create_assignment", Fields{"lesson": lesson, "title": "Exercise" + u.Canary(), "pass_mark": 60}, func(e []byte) {
				u.Link(e, "practises", "Task", "Message")
			})
		}
	})
}

// draftAndDiscard starts a course by hand and deletes it again, which leaves a lesson that is in no course.
func (u *scholar) draftAndDiscard() {
	u.Write("create_course", Fields{"title": "Draft" + u.Canary()}, func(course []byte) {
		u.Write("create_module", Fields{"course": course, "title": "Ideas"}, func(module []byte) {
			u.Write("create_lesson", Fields{"module": module, "title": "Sketch"}, func(lesson []byte) {
				u.Write("create_assignment", Fields{"lesson": lesson, "title": "Trial", "pass_mark": 50}, func(assignment []byte) {
					u.Write("delete_assignment", Fields{"assignment": assignment}, nil)
					u.Write("delete_module", Fields{"module": module}, nil) // release 5 denies it while the course shows the lesson
					u.Write("delete_course", Fields{"course": course}, func([]byte) {
						u.Write("complete_lesson", Fields{"lesson": lesson}, nil)
						u.Write("delete_module", Fields{"module": module}, nil)
					})
				})
			})
		})
	})
}
