package learn

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// finished is what a learner has finished for good, from op.CharterV3 on. Work counts by the version of its course that the
// learner knew, and by each later one. So no change of the course takes anything away, even if it crosses the work. Only a
// lower grade does.
type finished struct {
	since   map[op.Element]int   // the first version in which each assignment was passed, and each lesson complete
	courses map[op.Element]tally // each complete course, in the last version in which it was
}

// tally counts the lessons of a course that are not optional.
type tally struct{ required, completed int64 }

func (t tally) percent() int64 { return 100 * t.completed / max(t.required, 1) }

// completes applies the completion rule, which demands a percentage of the required lessons; 0 stands for all.
func (t tally) completes(demanded int64) bool {
	if demanded <= 0 {
		demanded = 100
	}
	return t.percent() >= min(demanded, 100)
}

func (f *finished) has(e op.Element) bool {
	_, found := f.since[e]
	return found
}

func (f *finished) by(e op.Element, version int) bool { return f.has(e) && f.since[e] <= version }

func readFinished(s *kit.Space, learner op.Key) *finished {
	f := &finished{map[op.Element]int{}, map[op.Element]tally{}}
	if !feature.FinishedLessons.InCharter(s.CharterVersion()) {
		return f
	}
	for _, course := range s.All(courseType) {
		all, before := readVersions(s, course), len(f.since)
		for _, l := range all.lessons {
			for _, a := range l.assignments {
				f.addAssignment(s, all, a, learner)
			}
			f.addLesson(s, all, l, learner)
		}
		if len(f.since) > before {
			f.addCourse(all, course)
		}
	}
	return f
}

func (f *finished) addAssignment(s *kit.Space, all *versions, a pastAssignment, learner op.Key) {
	for _, submission := range readRecords(s, a.element).of[learner] {
		score := readGrade(s, a.element, submission).score
		if score == ungraded {
			continue
		}
		for v := all.knownTo(s, submission); v <= len(all.changes) && !f.by(a.element, v); v++ {
			if a.has(v) && score >= min(a.passMark.in(v), maxScore) {
				f.since[a.element] = v
			}
		}
	}
}

func (f *finished) addLesson(s *kit.Space, all *versions, l pastLesson, learner op.Key) {
	studied := never
	for _, record := range readRecords(s, l.element).of[learner] {
		studied = min(studied, all.knownTo(s, record))
	}
	for v := studied; v <= len(all.changes); v++ {
		isOwed := func(a pastAssignment) bool { return a.has(v) && !f.by(a.element, v) }
		if l.has(v) && !slices.ContainsFunc(l.assignments, isOwed) {
			f.since[l.element] = v
			return
		}
	}
}

func (f *finished) addCourse(all *versions, course op.Element) {
	for v := len(all.changes); v >= all.first; v-- {
		var t tally
		for _, l := range all.lessons {
			if !l.has(v) || l.optional.in(v) {
				continue
			}
			t.required++
			if f.by(l.element, v) {
				t.completed++
			}
		}
		if t.completes(all.required.in(v)) {
			f.courses[course] = t
			return
		}
	}
}
