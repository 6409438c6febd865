package learn

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The states of lessons and assignments. Both can be open.
const (
	locked   = "locked"
	open     = "open"
	started  = "started"
	complete = "complete"

	submitted = "submitted"
	failed    = "failed"
	passed    = "passed"
)

// records holds the records that complete a lesson or answer an assignment, oldest first.
type records struct {
	all []op.Element
	of  map[op.Key][]op.Element // each learner
}

// readRecords indexes the records of an element. A record belongs to its signer, and only its own operation says what it is
// about: any writer can add a completed_by relation to it later.
func readRecords(s *kit.Space, e op.Element) records {
	return kit.Memo(s, "records", e, func() (r records) {
		for _, x := range s.Out(e, completedBy, recordType) {
			if x.Relation.Op() == x.Vertex.Op() {
				r.all = append(r.all, x.Vertex)
			}
		}
		slices.SortFunc(r.all, func(a, b op.Element) int { return byAge(s, a, b) })
		r.all, r.of = slices.Compact(r.all), map[op.Key][]op.Element{}
		for _, record := range r.all {
			learner := s.Creator(record)
			r.of[learner] = append(r.of[learner], record)
		}
		return r
	})
}

// ungraded is the score of what has no grade.
const ungraded = -1

// readGrade returns the teacher's newest grade of a submission.
func readGrade(s *kit.Space, assignment, submission op.Element) (score int64, feedback string) {
	for _, grade := range slices.Backward(s.ByTime(s.Sources(submission, grades, recordType))) {
		if s.Creator(grade) == s.Creator(assignment) {
			return s.Int(grade, "score", 0, maxScore), s.Text(grade, "feedback")
		}
	}
	return ungraded, ""
}

// result is how a learner did in an assignment.
type result struct {
	state          string
	attempts       int
	best, passMark int64
}

// results holds the results of all learners in an assignment.
type results struct {
	tried   map[op.Key]result
	untried result
}

func (all *results) of(learner op.Key) result {
	r, tried := all.tried[learner]
	if !tried {
		return all.untried
	}
	return r
}

func readResults(s *kit.Space, assignment op.Element) *results {
	return kit.Memo(s, "results", assignment, func() *results {
		all := &results{map[op.Key]result{}, result{state: open, best: ungraded, passMark: s.Int(assignment, "pass_mark", 0, maxScore)}}
		for _, submission := range readRecords(s, assignment).all {
			learner := s.Creator(submission)
			score, _ := readGrade(s, assignment, submission)
			r := all.of(learner)
			r.state = failed
			r.attempts++
			r.best = max(r.best, score)
			if score == ungraded {
				r.state = submitted
			}
			if r.best >= r.passMark {
				r.state = passed
			}
			all.tried[learner] = r
		}
		return all
	})
}

// coursework is what all learners have done in one lesson.
type coursework struct {
	studied     records
	assignments []*results
}

// readCoursework returns that of each lesson of the catalog. The learners' progress shares it, and so reads no element.
func readCoursework(s *kit.Space) []coursework {
	return kit.Memo(s, "coursework", op.Element{}, func() []coursework {
		c := readCatalog(s)
		all := make([]coursework, len(c.lessons))
		for i, e := range c.Vertices {
			all[i] = coursework{readRecords(s, e), kit.Each(c.lessons[i].assignments, func(e op.Element) *results { return readResults(s, e) })}
		}
		return all
	})
}

// attendance is a learner's progress in one lesson.
type attendance struct {
	state   string
	studied bool
	results []result // of its assignments
}

// progress is a learner's progress in every lesson of the catalog.
type progress struct {
	catalog *catalog
	lessons []attendance
}

func readProgress(s *kit.Space, learner op.Key) *progress {
	return kit.Memo(s, "progress of "+string(learner[:]), op.Element{}, func() *progress {
		c, work := readCatalog(s), readCoursework(s)
		p := &progress{c, make([]attendance, len(c.lessons))}
		for _, i := range c.Order {
			at := &p.lessons[i]
			at.studied = len(work[i].studied.of[learner]) > 0
			at.results = kit.Each(work[i].assignments, func(all *results) result { return all.of(learner) })
			switch {
			case slices.ContainsFunc(c.Needs[i], func(needed int) bool { return p.lessons[needed].state != complete }):
				at.state = locked
			case at.studied && !slices.ContainsFunc(at.results, func(r result) bool { return r.state != passed }):
				at.state = complete
			case at.studied || slices.ContainsFunc(at.results, func(r result) bool { return r.attempts > 0 }):
				at.state = started
			default:
				at.state = open
			}
		}
		return p
	})
}

// standing is a learner's progress in a course.
type standing struct {
	Required  int64  `cbor:"required"`
	Completed int64  `cbor:"completed"`
	Percent   int64  `cbor:"percent"`
	Complete  bool   `cbor:"complete"`
	Studied   int64  `cbor:"studied"`
	Average   *int64 `cbor:"average"` // nil without a grade
}

// standing applies the completion rule, which demands a percentage of the required lessons; 0 stands for all.
func (p *progress) standing(course op.Element, demanded int64) (t standing) {
	var sum, graded int64
	for _, i := range p.catalog.parts[course] {
		at := p.lessons[i]
		if at.studied {
			t.Studied++
		}
		for _, r := range at.results {
			if r.best != ungraded {
				sum, graded = sum+r.best, graded+1
			}
		}
		if !p.catalog.lessons[i].optional {
			if t.Required++; at.state == complete {
				t.Completed++
			}
		}
	}
	if demanded == 0 {
		demanded = 100
	}
	t.Percent = 100 * t.Completed / max(t.Required, 1)
	if t.Complete = t.Percent >= demanded; graded > 0 {
		t.Average = new(sum / graded)
	}
	return t
}
