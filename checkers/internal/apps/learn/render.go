package learn

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

func viewCourses(s *apps.Scene, f apps.Values) apps.Object {
	var courses []apps.Object
	u := viewed(s, f)
	for _, e := range apps.Trailing(s, f, s.All("Course")) {
		courses = append(courses, u.course(e))
	}
	return apps.Object{"courses": courses, "count": len(s.All("Course"))}
}

func viewCourse(s *apps.Scene, f apps.Values) apps.Object {
	var modules []apps.Object
	u, course := viewed(s, f), f.Element("course")
	if !s.Is(course, "Course") {
		return apps.Object{"course": nil, "modules": modules}
	}
	for _, module := range u.parts(course, "Module") {
		var lessons []apps.Object
		for _, e := range u.parts(module, "Lesson") {
			lessons = append(lessons, u.lesson(e))
		}
		modules = append(modules, apps.Object{"module": module, "title": s.Text(module, "title"), "lessons": lessons})
	}
	return apps.Object{"course": u.course(course), "modules": modules}
}

func viewLesson(s *apps.Scene, f apps.Values) apps.Object {
	u, e := viewed(s, f), f.Element("lesson")
	if !slices.Contains(u.lessons, e) {
		return apps.Object{"lesson": nil, "submissions": []any{}}
	}
	own := apps.Where(u.submissions(e), func(x apps.Object) bool { return x["learner"] == u.id })
	return apps.Object{"lesson": u.lesson(e), "submissions": apps.Trailing(s, f, own)}
}

func viewGradebook(s *apps.Scene, f apps.Values) apps.Object {
	var ids []decode.Key
	var learners []apps.Object
	c, course := newSchool(s), f.Element("course")
	lessons := c.lessonsOf(course)
	for _, lesson := range lessons {
		for _, e := range append([]apps.ID{lesson}, c.parts(lesson, "Assignment")...) {
			for _, record := range c.records(e) {
				ids = append(ids, s.Creator(record))
			}
		}
	}
	slices.SortFunc(ids, func(a, b decode.Key) int { return bytes.Compare(a[:], b[:]) })
	for _, id := range apps.Leading(s, f, slices.Compact(ids)) {
		learners = append(learners, apps.Object{"learner": id, "standing": c.student(id).standing(course)})
	}
	pending := apps.Where(c.submissions(lessons...), func(x apps.Object) bool { return x["score"] == nil })
	return apps.Object{"learners": learners, "pending": apps.Leading(s, f, pending)}
}

// submissions renders all answers to the assignments of some lessons, oldest first.
func (c *school) submissions(lessons ...apps.ID) (all []apps.Object) {
	for _, lesson := range lessons {
		for _, assignment := range c.parts(lesson, "Assignment") {
			for _, e := range c.records(assignment) {
				x := apps.Object{"submission": e, "assignment": assignment, "learner": c.Creator(e), "answer": c.Text(e, "answer"), "score": nil, "feedback": ""}
				if grade, found := c.grade(assignment, e); found {
					x["score"], x["feedback"] = c.Int(grade, "score", 0, 100), c.Text(grade, "feedback")
				}
				all = append(all, x)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b apps.Object) int { return c.CompareAge(a["submission"].(apps.ID), b["submission"].(apps.ID)) })
	return all
}

func (u student) course(e apps.ID) apps.Object {
	action, lesson, assignment := u.next(e)
	return apps.Object{
		"course": e, "title": u.Text(e, "title"), "teacher": u.Creator(e), "lessons": len(u.lessonsOf(e)), "standing": u.standing(e),
		"next":  apps.Object{"action": action, "lesson": u.SummaryOrNull(lesson), "assignment": u.SummaryOrNull(assignment)},
		"links": u.Links(e), "hints": u.Hints(e),
	}
}

func (u student) standing(course apps.ID) apps.Object {
	required, completed, percent := len(u.required(course)), len(apps.Where(u.required(course), u.isComplete)), 0
	if u.graduated(course) && !u.meetsDemand(course) {
		required, completed = u.transcriptOf(course).required, u.transcriptOf(course).completed
	}
	if required > 0 {
		percent = 100 * completed / required
	}
	var assignments []apps.ID
	for _, lesson := range u.lessonsOf(course) {
		assignments = append(assignments, u.parts(lesson, "Assignment")...)
	}
	return u.withLastGrade(assignments, apps.Object{
		"required": required, "completed": completed, "percent": percent, "complete": u.graduated(course),
		"studied": len(apps.Where(u.lessonsOf(course), u.studied)), "average": u.average(course),
	})
}

func (u student) withLastGrade(assignments []apps.ID, view apps.Object) apps.Object {
	grade, found := u.lastGrade(assignments...)
	if found {
		view["last_grade"] = grade
	}
	return view
}

func (u student) lesson(e apps.ID) apps.Object {
	var prerequisites, assignments []apps.Object
	for _, x := range apps.Where(u.arcs, func(x apps.Arc) bool { return x.From == e }) {
		prerequisites = append(prerequisites, apps.Object{"lesson": x.To, "title": u.Text(x.To, "title"), "suspended": x.Suspended})
	}
	for _, a := range u.parts(e, "Assignment") {
		assignments = append(assignments, u.withLastGrade([]apps.ID{a}, apps.Object{
			"assignment": a, "title": u.Text(a, "title"), "pass_mark": u.passMark(a), "state": u.result(a), "attempts": len(u.own(a)), "score": u.best(a),
		}))
	}
	view := apps.Object{
		"lesson": e, "title": u.Text(e, "title"), "minutes": u.Int(e, "minutes", 0, longestLesson), "optional": u.isOptional(e),
		"state": u.state(e), "studied": u.studied(e), "prerequisites": prerequisites, "assignments": assignments,
		"links": u.Links(e), "hints": u.Hints(e),
	}
	if u.Schema() >= apps.PromiseSchema {
		view["texts"] = apps.Where(u.Sources(e, "link_from", "Reference"), func(link apps.ID) bool {
			return isByTeacher(u.Scene, link, e) && u.Text(link, "label") == "source"
		})
	}
	return view
}

// next goes through the available lessons once for each state that an assignment can call for a step in.
func (u student) next(course apps.ID) (action string, lesson, assignment apps.ID) {
	if u.graduated(course) {
		return "done", lesson, assignment
	}
	available := u.available(course)
	for _, state := range []string{"failed", "open", "submitted"} {
		for _, e := range available {
			if state == "open" && !u.studied(e) {
				return "study", e, assignment
			}
			for _, a := range u.parts(e, "Assignment") {
				switch {
				case u.result(a) != state:
				case state == "failed" && *u.best(a)*2 < u.passMark(a):
					return "review", e, a
				default:
					return map[string]string{"failed": "retry", "open": "submit", "submitted": "wait"}[state], e, a
				}
			}
		}
	}
	return "none", lesson, assignment
}

// available returns the lessons that lead towards completing a course, and are neither locked nor complete.
func (u student) available(course apps.ID) []apps.ID {
	wanted := u.required(course)
	if average := u.average(course); average != nil && *average < 70 {
		wanted = u.lessonsOf(course)
	}
	for i := 0; i < len(wanted); i++ {
		if u.isComplete(wanted[i]) {
			continue
		}
		wanted = append(wanted, apps.Where(u.needs(wanted[i]), func(e apps.ID) bool { return !slices.Contains(wanted, e) })...)
	}
	return apps.Where(u.lessons, func(e apps.ID) bool { return slices.Contains(wanted, e) && !u.isLocked(e) && !u.isComplete(e) })
}
