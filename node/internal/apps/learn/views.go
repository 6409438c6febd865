package learn

import (
	"bytes"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// learnerOf returns the user whose progress a view shows.
func learnerOf(s *kit.Space, a kit.Args) op.Key {
	if a.Has("learner") {
		return a.Identity("learner")
	}
	return s.Me
}

func viewCourses(s *kit.Space, a kit.Args) kit.Object {
	p := readProgress(s, learnerOf(s, a))
	courses := kit.Each(kit.Trailing(a, p.catalog.courses), func(e op.Element) kit.Object { return p.course(s, e) })
	return kit.Object{"courses": courses, "count": len(p.catalog.courses)}
}

func viewCourse(s *kit.Space, a kit.Args) kit.Object {
	p, course := readProgress(s, learnerOf(s, a)), a.Element("course")
	if s.TypeOf(course) != courseType {
		return kit.Object{"course": nil, "modules": []any{}}
	}
	modules := kit.Each(parts(s, course, moduleType), func(e op.Element) kit.Object {
		lessons := kit.Each(p.catalog.parts[e], func(i int) kit.Object { return p.lesson(s, i) })
		return kit.Object{"module": e, "title": s.Text(e, "title"), "lessons": lessons}
	})
	return kit.Object{"course": p.course(s, course), "modules": modules}
}

func viewLesson(s *kit.Space, a kit.Args) kit.Object {
	learner := learnerOf(s, a)
	p := readProgress(s, learner)
	i, listed := p.catalog.Index[a.Element("lesson")]
	if !listed {
		return kit.Object{"lesson": nil, "submissions": []any{}}
	}
	var own []submission
	for _, assignment := range p.catalog.lessons[i].assignments {
		for _, record := range readRecords(s, assignment).of[learner] {
			own = append(own, submission{assignment, record})
		}
	}
	return kit.Object{"lesson": p.lesson(s, i), "submissions": submissions(s, kit.Trailing(a, oldestFirst(s, own)))}
}

func viewGradebook(s *kit.Space, a kit.Args) kit.Object {
	c, course := readCatalog(s), a.Element("course")
	if s.TypeOf(course) != courseType {
		return kit.Object{"learners": []any{}, "pending": []any{}}
	}
	var pending []submission
	enrolled := map[op.Key][]op.Element{}
	for _, i := range c.parts[course] {
		maps.Copy(enrolled, readRecords(s, c.Vertices[i]).of)
		for _, assignment := range c.lessons[i].assignments {
			answers := readRecords(s, assignment)
			maps.Copy(enrolled, answers.of)
			for _, record := range answers.all {
				if readGrade(s, assignment, record).score == ungraded {
					pending = append(pending, submission{assignment, record})
				}
			}
		}
	}
	learners := slices.SortedFunc(maps.Keys(enrolled), func(x, y op.Key) int { return bytes.Compare(x[:], y[:]) })
	return kit.Object{
		"learners": kit.Each(kit.Leading(a, learners), func(learner op.Key) kit.Object {
			return kit.Object{"learner": learner, "standing": readProgress(s, learner).standing(course, demanded(s, course))}
		}),
		"pending": submissions(s, kit.Leading(a, oldestFirst(s, pending))),
	}
}

func demanded(s *kit.Space, course op.Element) int64 { return s.Int(course, requiredProp, 0, 100) }

func (p *progress) course(s *kit.Space, e op.Element) kit.Object {
	t := p.standing(e, demanded(s, e))
	next := p.nextStep(e, t)
	return described(s, e, kit.Object{
		"course": e, "teacher": s.Creator(e), "lessons": len(p.catalog.parts[e]), "standing": t,
		"next": kit.Object{"action": next.action, "lesson": s.SummaryOrNull(next.lesson), "assignment": s.SummaryOrNull(next.assignment)},
	})
}

func (p *progress) lesson(s *kit.Space, i int) kit.Object {
	c, at := p.catalog, p.lessons[i]
	prerequisites := kit.Each(c.arcsOf[i], func(arc kit.Arc) kit.Object {
		return kit.Object{"lesson": c.Vertices[arc.To], "title": s.Text(c.Vertices[arc.To], "title"), "suspended": arc.Suspended}
	})
	var assignments []kit.Object
	for k, e := range c.lessons[i].assignments {
		r := at.results[k]
		view := kit.Object{
			"assignment": e, "title": s.Text(e, "title"), "pass_mark": r.passMark, "state": r.state, "attempts": r.attempts, "score": scoreOrNull(r.best),
		}
		if r.lastGrade != nil {
			view["last_grade"] = *r.lastGrade
		}
		assignments = append(assignments, view)
	}
	e := c.Vertices[i]
	view := described(s, e, kit.Object{
		"lesson": e, "minutes": s.Int(e, "minutes", 0, maxMinutes), "optional": c.lessons[i].optional,
		"state": at.state, "studied": at.studied, "prerequisites": prerequisites, "assignments": assignments,
	})
	if s.Schema() >= kit.PromiseSchema {
		view["texts"] = textsOf(s, e)
	}
	return view
}

// textsOf returns the references by which a lesson's teacher has given it its text. Any writer can add other links.
func textsOf(s *kit.Space, lesson op.Element) []op.Element {
	return slices.DeleteFunc(s.Sources(lesson, kit.LinkFrom, kit.Reference), func(reference op.Element) bool {
		return s.Text(reference, "label") != sourceLabel || !isByTeacher(s, reference, lesson)
	})
}

// described adds an element's title, links and hints to its view.
func described(s *kit.Space, e op.Element, view kit.Object) kit.Object {
	view["title"], view["links"], view["hints"] = s.Text(e, "title"), s.Links(e), s.Hints(e)
	return view
}

func scoreOrNull(score int64) any {
	if score == ungraded {
		return nil
	}
	return score
}

// submission is a record, and the assignment that it answers.
type submission struct{ assignment, record op.Element }

func oldestFirst(s *kit.Space, all []submission) []submission {
	slices.SortStableFunc(all, func(a, b submission) int { return byAge(s, a.record, b.record) })
	return all
}

func submissions(s *kit.Space, some []submission) []any {
	return kit.Each(some, func(x submission) any {
		return s.Card("submission to "+string(x.assignment[:]), x.record, func() kit.Object {
			given := readGrade(s, x.assignment, x.record)
			return kit.Object{
				"submission": x.record, "assignment": x.assignment, "learner": s.Creator(x.record), "answer": s.Text(x.record, "answer"),
				"score": scoreOrNull(given.score), "feedback": given.feedback,
			}
		})
	})
}
