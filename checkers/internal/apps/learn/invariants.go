package learn

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
)

func invariants() []apps.Invariant {
	of := func(name, statement string, check func(u student, f, got apps.Values) string, views ...string) apps.Invariant {
		return apps.Invariant{
			Name: name, Statement: statement, Views: views,
			Check: func(s *apps.Scene, _ string, f, got apps.Values) string { return check(viewed(s, f), f, got) },
		}
	}
	const course, lesson = "view_course", "view_lesson"
	return []apps.Invariant{
		{
			Name: "learn-lessons-stay", Statement: "A module is not deleted while a course shows lessons in it.",
			Writes: []string{"delete_module"}, Broken: dropsLessons, AddedLater: true,
		},
		of("learn-acyclic", "The prerequisites in force are acyclic, and each suspended one lies on a cycle.", checkAcyclic, course, lesson),
		of("learn-own-progress", "A lesson counts as studied only by an operation that the learner signed.", checkOwnProgress,
			course, lesson, "view_gradebook"),
		of("learn-grades", "Each score was given by the teacher, and an assignment is passed exactly if its score reaches a pass mark that counts.",
			checkGrades, course, lesson),
		of("learn-completion", "A complete lesson was studied, and has the assignments passed and the prerequisites complete that count.",
			checkCompletion, course, lesson),
		of("learn-stays-finished", "Under charter version 3, later changes of a course take no complete lesson or course from a learner.",
			checkStaysFinished, course),
		of("learn-next-step", "The next step is never in a locked or a complete lesson.", checkNextStep, "view_courses", course),
	}
}

// shownLessons returns the lessons in a reply to view_course or view_lesson.
func shownLessons(got apps.Values) (all []apps.Values) {
	for _, module := range got.Maps("modules") {
		all = append(all, module.Maps("lessons")...)
	}
	if lesson := got.Map("lesson"); lesson != nil {
		all = append(all, lesson)
	}
	return all
}

func checkAcyclic(u student, _, got apps.Values) string {
	var shown []apps.Arc
	for _, lesson := range shownLessons(got) {
		for _, x := range lesson.Maps("prerequisites") {
			shown = append(shown, apps.Arc{From: lesson.Element("lesson"), To: x.Element("lesson"), Suspended: x.Bool("suspended")})
		}
	}
	return apps.CheckAcyclic(shown, u.arcs)
}

func checkOwnProgress(u student, f, got apps.Values) string {
	for _, lesson := range shownLessons(got) {
		if e := lesson.Element("lesson"); lesson.Bool("studied") && !u.studied(e) {
			return fmt.Sprintf("showed lesson %.6x as studied by %.6x, who signed no record of it", e, u.id)
		}
	}
	for _, row := range got.Maps("learners") {
		other, shown := u.student(row.Identity("learner")), row.Map("standing").Int("studied")
		if signed := len(apps.Where(u.lessonsOf(f.Element("course")), other.studied)); shown > int64(signed) {
			return fmt.Sprintf("showed %d lessons as studied by %.6x, who signed records of %d", shown, other.id, signed)
		}
	}
	return ""
}

func checkGrades(u student, _, got apps.Values) string {
	for _, lesson := range shownLessons(got) {
		for _, a := range lesson.Maps("assignments") {
			e := a.Element("assignment")
			best := u.best(e)
			if !bytes.Equal(a["score"], apps.EncodeView(best)) {
				return fmt.Sprintf("showed a score for assignment %.6x that is not the best that its teacher gave", e)
			}
			if (a.Text("state") == "passed") != (best != nil && (*best >= u.passMark(e) || u.hasFinished(e))) {
				return fmt.Sprintf("showed assignment %.6x as %s with %d points, and a pass mark of %d", e, a.Text("state"), a.Int("score"), u.passMark(e))
			}
		}
	}
	return ""
}

func checkCompletion(u student, _, got apps.Values) string {
	for _, lesson := range shownLessons(got) {
		if e := lesson.Element("lesson"); lesson.Text("state") == "complete" && !u.isComplete(e) {
			return fmt.Sprintf("showed lesson %.6x as complete, but it is %s", e, u.state(e))
		}
	}
	return ""
}

func checkNextStep(u student, _, got apps.Values) string {
	for _, course := range append(got.Maps("courses"), got.Map("course")) {
		lesson := course.Map("next").Map("lesson")
		if e := lesson.Element("element"); lesson != nil && slices.Contains([]string{"locked", "complete"}, u.state(e)) {
			return fmt.Sprintf("recommended lesson %.6x, which is %s", e, u.state(e))
		}
	}
	return ""
}

func dropsLessons(s *apps.Scene, f apps.Values) string {
	c, module := newSchool(s), f.Element("module")
	lessons := c.parts(module, "Lesson")
	if len(lessons) == 0 || !s.Is(c.parent(module), "Course") {
		return ""
	}
	return fmt.Sprintf("that takes lesson %.6x out of its course", lessons[0])
}
