package learn

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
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
		r.all = append(r.all, s.Sources(e, kit.PartOf, recordType)...)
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

// assessment is the grade of a submission.
type assessment struct {
	record   op.Element
	score    int64
	feedback string
}

// readGrade returns the newest grade that a submission has from someone who taught its assignment.
func readGrade(s *kit.Space, assignment, submission op.Element) assessment {
	for _, record := range slices.Backward(s.ByTime(s.Sources(submission, grades, recordType))) {
		if isByTeacher(s, record, assignment) {
			return assessment{record, s.Int(record, "score", 0, maxScore), s.Text(record, "feedback")}
		}
	}
	return assessment{score: ungraded}
}

// result is how a learner did in an assignment.
type result struct {
	state          string
	attempts       int
	best, passMark int64
	// lastGrade is the private grade of the last submission that has one, or nil. Views name it beside a score, which tells the
	// node whose secret an agent has read.
	lastGrade *op.Element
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
		all := &results{map[op.Key]result{}, result{state: open, best: ungraded, passMark: s.Int(assignment, passMarkProp, 0, maxScore)}}
		for _, submission := range readRecords(s, assignment).all {
			learner := s.Creator(submission)
			given := readGrade(s, assignment, submission)
			score, r := given.score, all.of(learner)
			if score != ungraded && !s.Creation(given.record).Scope.IsZero() {
				r.lastGrade = &given.record
			}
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
	catalog  *catalog
	lessons  []attendance
	finished *finished
}

func readProgress(s *kit.Space, learner op.Key) *progress {
	return kit.Memo(s, "progress of "+string(learner[:]), op.Element{}, func() *progress {
		c, work := readCatalog(s), readCoursework(s)
		p := &progress{c, make([]attendance, len(c.lessons)), readFinished(s, learner)}
		for _, i := range c.Order {
			at := &p.lessons[i]
			at.studied = len(work[i].studied.of[learner]) > 0
			at.results = kit.Each(work[i].assignments, func(all *results) result { return all.of(learner) })
			for k, e := range c.lessons[i].assignments {
				if p.finished.has(e) {
					at.results[k].state = passed
				}
			}
			at.state = p.stateOf(i, feature.FinishedLessons.InCharter(s.CharterVersion()))
		}
		return p
	})
}

// stateOf returns the state of a lesson, given those of its prerequisites. With staysOpen, nothing locks it once it is begun.
func (p *progress) stateOf(i int, staysOpen bool) string {
	at := &p.lessons[i]
	begun := at.studied || slices.ContainsFunc(at.results, func(r result) bool { return r.attempts > 0 })
	waits := slices.ContainsFunc(p.catalog.Needs[i], func(needed int) bool { return p.lessons[needed].state != complete })
	switch {
	case p.finished.has(p.catalog.Vertices[i]):
		return complete
	case waits && !(begun && staysOpen):
		return locked
	case at.studied && !slices.ContainsFunc(at.results, func(r result) bool { return r.state != passed }):
		return complete
	case begun:
		return started
	}
	return open
}

// standing is a learner's progress in a course.
type standing struct {
	Required  int64  `cbor:"required"`
	Completed int64  `cbor:"completed"`
	Percent   int64  `cbor:"percent"`
	Complete  bool   `cbor:"complete"`
	Studied   int64  `cbor:"studied"`
	Average   *int64 `cbor:"average"` // nil without a grade

	LastGrade *op.Element `cbor:"last_grade,omitempty"` // that of the last assignment with one; see result
}

// standing returns that in a course which demands a percentage of its lessons. A learner who has finished an earlier version
// keeps the counts of that.
func (p *progress) standing(course op.Element, demanded int64) (t standing) {
	var sum, graded int64
	var counts tally
	for _, i := range p.catalog.parts[course] {
		at := p.lessons[i]
		if at.studied {
			t.Studied++
		}
		for _, r := range at.results {
			if r.best != ungraded {
				sum, graded = sum+r.best, graded+1
			}
			t.LastGrade = cmp.Or(r.lastGrade, t.LastGrade)
		}
		if !p.catalog.lessons[i].optional {
			if counts.required++; at.state == complete {
				counts.completed++
			}
		}
	}
	t.Complete = counts.completes(demanded)
	earlier, graduated := p.finished.courses[course]
	if graduated && !t.Complete {
		counts, t.Complete = earlier, true
	}
	t.Required, t.Completed, t.Percent = counts.required, counts.completed, counts.percent()
	if graded > 0 {
		t.Average = new(sum / graded)
	}
	return t
}
