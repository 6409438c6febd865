package learn

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// school answers questions about the courses of a scene from their definitions.
type school struct {
	*apps.Scene
	*curriculum
}

// curriculum is the part of a school that is the same for all users of a graph.
type curriculum struct {
	lessons  []apps.ID // of all courses, in order
	arcs     []apps.Arc
	inside   map[part][]apps.ID
	pasts    map[apps.ID]container.Bitset // of records; see pastOf
	recorded map[apps.ID][]apps.ID        // see records
}

// part names the parts of one type that an element has.
type part struct {
	whole apps.ID
	kind  string
}

type curriculumKey struct{}

func newSchool(s *apps.Scene) *school {
	if known, cached := s.Graph.Rendered[curriculumKey{}].(*curriculum); cached {
		return &school{s, known}
	}
	c := &school{s, &curriculum{inside: map[part][]apps.ID{}, pasts: map[apps.ID]container.Bitset{}, recorded: map[apps.ID][]apps.ID{}}}
	s.Graph.Rendered[curriculumKey{}] = c.curriculum
	for _, kind := range []string{"Module", "Lesson", "Assignment"} {
		all := s.All(kind)
		position := func(e apps.ID) int64 { return s.Int(e, "position", -farthest, farthest) }
		slices.SortStableFunc(all, func(a, b apps.ID) int { return cmp.Compare(position(a), position(b)) })
		for _, e := range all {
			k := part{c.parent(e), kind}
			c.inside[k] = append(c.inside[k], e)
		}
	}
	for _, course := range s.All("Course") {
		c.lessons = append(c.lessons, c.lessonsOf(course)...)
	}
	c.arcs = s.Arcs(c.lessons, "prerequisite")
	return c
}

// parent returns what an element is a part of, if a teacher of that created it, or else the zero id.
func (c *school) parent(e apps.ID) apps.ID {
	if whole, found := c.Target(e, "part_of"); found && isByTeacher(c.Scene, e, whole) {
		return whole
	}
	return apps.ID{}
}

func (c *school) parts(whole apps.ID, kind string) []apps.ID {
	if !c.Is(whole) {
		return nil
	}
	return c.inside[part{whole, kind}]
}

func (c *school) lessonsOf(course apps.ID) (all []apps.ID) {
	for _, module := range c.parts(course, "Module") {
		all = append(all, c.parts(module, "Lesson")...)
	}
	return all
}

func (c *school) needs(lesson apps.ID) (all []apps.ID) {
	for _, x := range c.arcs {
		if x.From == lesson && !x.Suspended {
			all = append(all, x.To)
		}
	}
	return all
}

func (c *school) isOptional(lesson apps.ID) bool {
	return apps.As[bool](c.Graph.Register(lesson, "optional"))
}

// records returns the records whose own operation says that they complete a lesson or an assignment, oldest first.
func (c *school) records(e apps.ID) []apps.ID {
	if known, cached := c.recorded[e]; cached {
		return known
	}
	all := apps.Where(c.Targets(e, "completed_by", "ProgressRecord"), func(record apps.ID) bool {
		return slices.ContainsFunc(c.Between(e, "completed_by", record), func(r apps.ID) bool { return c.Graph.Creator(r) == c.Graph.Creator(record) })
	})
	all = append(all, c.Sources(e, "part_of", "ProgressRecord")...)
	slices.SortFunc(all, c.CompareAge)
	c.recorded[e] = slices.Compact(all)
	return c.recorded[e]
}

// pastOf returns the causal past of a record.
func (c *school) pastOf(record apps.ID) container.Bitset {
	if c.pasts[record] == nil {
		c.pasts[record] = c.Graph.Set.Space.PastOf(creation(c.Scene, record))
	}
	return c.pasts[record]
}

// grade returns the newest grade that a teacher of an assignment gave to a submission.
func (c *school) grade(assignment, submission apps.ID) (grade apps.ID, found bool) {
	for _, e := range c.Graph.ByTime(c.Sources(submission, "grades", "ProgressRecord")) {
		if isByTeacher(c.Scene, e, assignment) {
			grade, found = e, true
		}
	}
	return grade, found
}

// student is one learner in a school.
type student struct {
	*school
	id        decode.Key
	completed map[apps.ID]bool // results so far

	transcripts map[apps.ID]*transcript // likewise, by course
}

func (c *school) student(id decode.Key) student {
	return student{c, id, map[apps.ID]bool{}, map[apps.ID]*transcript{}}
}

// viewed returns the student whom a view is about.
func viewed(s *apps.Scene, f apps.Values) student {
	if f.Has("learner") {
		return newSchool(s).student(f.Identity("learner"))
	}
	return newSchool(s).student(s.User)
}

func (u student) own(e apps.ID) []apps.ID {
	return apps.Where(u.records(e), func(record apps.ID) bool { return u.Creator(record) == u.id })
}

func (u student) studied(lesson apps.ID) bool { return len(u.own(lesson)) > 0 }

// best returns the highest score in an assignment, or nil.
func (u student) best(assignment apps.ID) *int64 {
	var scores []int64
	for _, submission := range u.own(assignment) {
		if grade, found := u.grade(assignment, submission); found {
			scores = append(scores, u.Int(grade, "score", 0, 100))
		}
	}
	if len(scores) == 0 {
		return nil
	}
	return new(slices.Max(scores))
}

func (u student) passMark(assignment apps.ID) int64 { return u.Int(assignment, "pass_mark", 0, 100) }

func (u student) result(assignment apps.ID) string {
	own := u.own(assignment)
	if len(own) == 0 {
		return "open"
	}
	if best := u.best(assignment); best != nil && (*best >= u.passMark(assignment) || u.hasFinished(assignment)) {
		return "passed"
	}
	if _, found := u.grade(assignment, own[len(own)-1]); found {
		return "failed"
	}
	return "submitted"
}

// lastGrade returns the private grade of the last of some assignments' submissions that has one.
func (u student) lastGrade(assignments ...apps.ID) (last apps.ID, found bool) {
	for _, assignment := range assignments {
		for _, submission := range u.own(assignment) {
			grade, graded := u.grade(assignment, submission)
			if graded && creation(u.Scene, grade).Private() {
				last, found = grade, true
			}
		}
	}
	return last, found
}

func (u student) hasBegun(lesson apps.ID) bool {
	return u.studied(lesson) || slices.ContainsFunc(u.parts(lesson, "Assignment"), func(e apps.ID) bool { return len(u.own(e)) > 0 })
}

// isLocked reports whether a prerequisite is incomplete. Under charter version 3 that locks no lesson that is begun.
func (u student) isLocked(lesson apps.ID) bool {
	if feature.FinishedLessons.InCharter(u.Graph.Set.CharterVersion()) && u.hasBegun(lesson) {
		return false
	}
	return len(apps.Where(u.needs(lesson), u.isComplete)) < len(u.needs(lesson))
}

func (u student) isComplete(lesson apps.ID) bool {
	if _, known := u.completed[lesson]; !known {
		unpassed := func(assignment apps.ID) bool { return u.result(assignment) != "passed" }
		isDone := u.studied(lesson) && !slices.ContainsFunc(u.parts(lesson, "Assignment"), unpassed) && !u.isLocked(lesson)
		u.completed[lesson] = isDone || u.studied(lesson) && u.hasFinished(lesson)
	}
	return u.completed[lesson]
}

// barred says why the student cannot work on a lesson, or returns "".
func (u student) barred(lesson apps.ID) string {
	switch {
	case !slices.Contains(u.lessons, lesson):
		return "the lesson is in no course"
	case u.isLocked(lesson):
		return "the lesson is locked"
	}
	return ""
}

func (u student) state(lesson apps.ID) string {
	switch {
	case u.isComplete(lesson):
		return "complete"
	case u.isLocked(lesson):
		return "locked"
	case u.hasBegun(lesson):
		return "started"
	}
	return "open"
}

// average returns the mean of the best scores in a course, or nil.
func (u student) average(course apps.ID) *int64 {
	var sum, count int64
	for _, lesson := range u.lessonsOf(course) {
		for _, assignment := range u.parts(lesson, "Assignment") {
			if best := u.best(assignment); best != nil {
				sum, count = sum+*best, count+1
			}
		}
	}
	if count == 0 {
		return nil
	}
	return new(sum / count)
}

func (u student) required(course apps.ID) []apps.ID {
	return apps.Where(u.lessonsOf(course), func(e apps.ID) bool { return !u.isOptional(e) })
}

func (u student) graduated(course apps.ID) bool {
	return u.meetsDemand(course) || u.transcriptOf(course).required > 0
}

// meetsDemand reports whether enough of the lessons that a course has now are complete.
func (u student) meetsDemand(course apps.ID) bool {
	required := u.required(course)
	share := cmp.Or(u.Int(course, "required", 0, 100), 100)
	return len(required) > 0 && 100*int64(len(apps.Where(required, u.isComplete))) >= share*int64(len(required))
}
