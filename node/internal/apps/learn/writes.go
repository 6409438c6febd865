package learn

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func addPrerequisite(s *kit.Space, a kit.Args, d *kit.Draft) error {
	c := readCatalog(s)
	for _, field := range []string{"lesson", "requires"} {
		if _, listed := c.Index[a.Element(field)]; !listed {
			return inNoCourse(field)
		}
	}
	d.Relate(a.Element("lesson"), prerequisite, a.Element("requires"))
	return c.CheckNew(a.Element("lesson"), a.Element("requires"))
}

func removePrerequisite(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	return d.Detach(a.Element("lesson"), prerequisite, a.Element("requires"))
}

// shownLessons returns the lessons of a module that is in a course.
func shownLessons(s *kit.Space, module op.Element) []op.Element {
	c := readCatalog(s)
	return kit.Each(c.parts[module], func(i int) op.Element { return c.Vertices[i] })
}

func inNoCourse(field string) error {
	return step.DenyNotFound.Errorf("%s is in no course: a part that contained it was deleted", field)
}

// unlocked returns the user's progress in the lesson that an index has for a field, unless that is locked.
func unlocked(s *kit.Space, a kit.Args, field string, index map[op.Element]int) (*attendance, error) {
	i, listed := index[a.Element(field)]
	if !listed {
		return nil, inNoCourse(field)
	}
	at := &readProgress(s, s.Me).lessons[i]
	if at.state == locked {
		return nil, step.DenyAppRule.Errorf("the lesson is locked; complete its prerequisites first")
	}
	return at, nil
}

func completeLesson(s *kit.Space, a kit.Args, d *kit.Draft) error {
	at, err := unlocked(s, a, "lesson", readCatalog(s).Index)
	if err != nil {
		return err
	}
	if at.studied {
		return step.DenyNoChange.Errorf("you have already studied this lesson")
	}
	d.Relate(a.Element("lesson"), completedBy, d.Create(recordType))
	return nil
}

func submitAssignment(s *kit.Space, a kit.Args, d *kit.Draft) error {
	c, assignment := readCatalog(s), a.Element("assignment")
	at, err := unlocked(s, a, "assignment", c.lessonOf)
	if err != nil {
		return err
	}
	state := at.results[slices.Index(c.lessons[c.lessonOf[assignment]].assignments, assignment)].state
	if state == submitted || state == passed {
		return step.DenyNoChange.Errorf("you have already %s this assignment", state)
	}
	record := d.Create(recordType)
	d.SetGiven(record, a, "answer")
	if feature.PrivateCoursework.InCharter(s.CharterVersion()) {
		d.Relate(record, kit.PartOf, assignment)
	} else {
		d.Relate(assignment, completedBy, record)
	}
	return nil
}

func gradeSubmission(s *kit.Space, a kit.Args, d *kit.Draft) error {
	submission := a.Element("submission")
	_, found := assignmentOf(s, submission)
	if !found {
		return step.DenyAppRule.Errorf("submission must answer an assignment that you created")
	}
	record := d.Create(recordType)
	d.SetGiven(record, a, "score", "feedback")
	d.Relate(record, grades, submission)
	return nil
}
