package learn

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// edition is a course as one change left it. From charter version 3 on, a learner has finished what any edition says, given the
// records that follow no later change.
type edition struct {
	change   *model.Operation
	present  map[apps.ID]bool // created and not deleted, whatever happened to what contains them
	settings map[apps.ID][]byte
}

// syllabus is a course with all its editions, oldest first, and all parts that it has had.
type syllabus struct {
	course   apps.ID
	parts    map[apps.ID][]apps.ID
	editions []edition
	first    int // the edition at the upgrade, before which none counts
}

// syllabusKey is the key of a syllabus among a graph's cached views.
type syllabusKey struct{ course apps.ID }

// levels lists the types of a course and its parts, each with the register by which it demands something.
func levels() [][2]string {
	return [][2]string{{"Course", "required"}, {"Module", ""}, {"Lesson", "optional"}, {"Assignment", "pass_mark"}}
}

// syllabusOf replays the changes of a course.
func syllabusOf(s *apps.Scene, course apps.ID) *syllabus {
	y, cached := s.Graph.Rendered[syllabusKey{course}].(*syllabus)
	if cached {
		return y
	}
	y = &syllabus{course: course, parts: map[apps.ID][]apps.ID{}}
	registers := map[apps.ID]string{}
	changes := y.collect(s, course, levels(), registers)
	effective := apps.Effective(s.Graph)
	standing := model.StandingDeletions(effective)
	sets := func(x model.Change) bool {
		return x.Code == model.SetRegister && x.Name != "" && x.Name == registers[x.Element]
	}
	for _, o := range effective {
		alters := func(x model.Change) bool {
			_, isPart := registers[x.Element]
			return sets(x) || isPart && x.Code == model.DeleteElement && slices.Contains(standing[x.Element], o)
		}
		if slices.ContainsFunc(o.Changes(), alters) {
			changes = append(changes, o)
		}
	}
	slices.SortFunc(changes, s.Graph.State.Times.CompareWriters)
	now := edition{present: map[apps.ID]bool{}, settings: map[apps.ID][]byte{}}
	deleted := map[apps.ID]bool{}
	for i, o := range slices.Compact(changes) {
		now = edition{o, maps.Clone(now.present), maps.Clone(now.settings)}
		for _, x := range o.Changes() {
			switch {
			case x.Code == model.CreateNode:
				now.present[x.Element] = !deleted[x.Element]
			case slices.Contains(standing[x.Element], o):
				now.present[x.Element], deleted[x.Element] = false, true
			case sets(x) && slices.Contains(effective, o):
				now.settings[x.Element] = x.Value
			}
		}
		y.editions = append(y.editions, now)
		if o.BeforeUpgrade() {
			y.first = i
		}
	}
	s.Graph.Rendered[syllabusKey{course}] = y
	return y
}

// collect records an element of the first of some levels with its parts, and returns the operations that created them.
func (y *syllabus) collect(s *apps.Scene, e apps.ID, levels [][2]string, registers map[apps.ID]string) []*model.Operation {
	registers[e] = levels[0][1]
	creations := []*model.Operation{creation(s, e)}
	for _, r := range s.Graph.Incoming(e, "part_of") {
		part := s.Graph.Source(r)
		fits := len(levels) > 1 && cmp.Or(s.Type(part), s.DeletedType(part)) == levels[1][0]
		if fits && wholeOf(s, part) == e && isByTeacher(s, part, e) && !slices.Contains(y.parts[e], part) {
			y.parts[e] = append(y.parts[e], part)
			creations = append(creations, y.collect(s, part, levels[1:], registers)...)
		}
	}
	return creations
}

// partsIn returns the parts that an element has in an edition.
func (y *syllabus) partsIn(n int, whole apps.ID) []apps.ID {
	return apps.Where(y.parts[whole], func(e apps.ID) bool { return y.editions[n].present[e] })
}

// transcript is what a student has finished in all editions of a course.
type transcript struct {
	finished            map[apps.ID]bool // assignments and lessons
	required, completed int              // in the last edition in which the course was complete; 0 if there is none
}

func (u student) transcriptOf(course apps.ID) *transcript {
	t := u.transcripts[course]
	if t != nil {
		return t
	}
	t = &transcript{finished: map[apps.ID]bool{}}
	u.transcripts[course] = t
	if !feature.FinishedLessons.InCharter(u.Graph.Set.CharterVersion()) || !u.Is(course, "Course") {
		return t
	}
	y := syllabusOf(u.Scene, course)
	for n := y.first; n < len(y.editions); n++ {
		var required []apps.ID
		for _, module := range y.partsIn(n, course) {
			for _, lesson := range y.partsIn(n, module) {
				u.assess(t, y, n, lesson)
				if !apps.As[bool](y.editions[n].settings[lesson]) {
					required = append(required, lesson)
				}
			}
		}
		completed := len(apps.Where(required, func(e apps.ID) bool { return t.finished[e] }))
		share := cmp.Or(max(0, min(100, apps.As[int64](y.editions[n].settings[course]))), 100)
		if len(required) > 0 && 100*int64(completed) >= share*int64(len(required)) {
			t.required, t.completed = len(required), completed
		}
	}
	return t
}

// assess adds what the student has finished of a lesson in one edition.
func (u student) assess(t *transcript, y *syllabus, n int, lesson apps.ID) {
	inTime := func(record apps.ID) bool {
		past := u.pastOf(record)
		return !slices.ContainsFunc(y.editions[n+1:], func(later edition) bool {
			return later.change != creation(u.Scene, record) && past.Has(later.change.Index)
		})
	}
	owed := 0
	for _, assignment := range y.partsIn(n, lesson) {
		passMark := min(100, apps.As[int64](y.editions[n].settings[assignment]))
		for _, submission := range apps.Where(u.own(assignment), inTime) {
			grade, found := u.grade(assignment, submission)
			t.finished[assignment] = t.finished[assignment] || found && u.Int(grade, "score", 0, 100) >= passMark
		}
		if !t.finished[assignment] {
			owed++
		}
	}
	t.finished[lesson] = t.finished[lesson] || owed == 0 && slices.ContainsFunc(u.own(lesson), inTime)
}

// hasFinished reports whether the student has passed an assignment or completed a lesson in some edition of its course.
func (u student) hasFinished(e apps.ID) bool {
	course := e
	for range len(levels()) - 1 {
		course = cmp.Or(wholeOf(u.Scene, course), course)
	}
	return u.transcriptOf(course).finished[e]
}

// checkStaysFinished rebuilds the state without the changes of a course that came after all of a learner's records. What the
// learner had finished by that state's course alone must be shown as finished.
func checkStaysFinished(u student, f, got apps.Values) string {
	course := f.Element("course")
	if !feature.FinishedLessons.InCharter(u.Graph.Set.CharterVersion()) || !u.Is(course, "Course") {
		return ""
	}
	before := u.withoutLaterChanges(syllabusOf(u.Scene, course))
	if before == nil {
		return ""
	}
	then := newSchool(before).student(u.id)
	then.transcripts[course] = &transcript{}
	if then.graduated(course) && !got.Map("course").Map("standing").Bool("complete") {
		return "showed a course as incomplete that the learner had completed before its last changes"
	}
	for _, lesson := range shownLessons(got) {
		e := lesson.Element("lesson")
		if slices.Contains(then.lessons, e) && then.isComplete(e) && lesson.Text("state") != "complete" {
			return fmt.Sprintf("showed lesson %.6x as %s, which the learner had completed before the course's last changes", e, lesson.Text("state"))
		}
	}
	return ""
}

// withoutLaterChanges returns the scene without the last honest changes that none of the student's records follows, or nil if
// there are none.
func (u student) withoutLaterChanges(y *syllabus) *apps.Scene {
	records := apps.Where(u.All("ProgressRecord"), func(e apps.ID) bool { return u.Creator(e) == u.id })
	var later []*model.Operation
	for _, x := range slices.Backward(y.editions[y.first+1:]) {
		isKnown := func(record apps.ID) bool { return u.pastOf(record).Has(x.change.Index) }
		if !x.change.Honest || slices.ContainsFunc(records, isKnown) {
			break
		}
		later = append(later, x.change)
	}
	if len(records) == 0 || len(later) == 0 {
		return nil
	}
	return u.Without(later)
}
