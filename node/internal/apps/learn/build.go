package learn

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// sourceLabel is that of the links from a course to its document, and from a lesson to its text.
const sourceLabel = "source"

// The largest course that fits in one operation: it needs 6 mutations, each module 3, and each lesson up to 9.
const (
	maxBuiltModules = 8
	maxBuiltLessons = 24
)

// outlined is a lesson in a request to build a course.
type outlined struct {
	Module  string `cbor:"module"`
	Title   string `cbor:"title"`
	Minutes int64  `cbor:"minutes"`
	Section []byte `cbor:"section"`
}

func validOutline(lessons []outlined) bool {
	invalid := func(l outlined) bool {
		return l.Module == "" || l.Title == "" || max(len(l.Module), len(l.Title)) > maxTitle || l.Minutes < 0 || l.Minutes > maxMinutes ||
			len(l.Section) != 0 && len(l.Section) != len(op.Element{})
	}
	modules := slices.Compact(kit.Each(lessons, func(l outlined) string { return l.Module }))
	return len(lessons) > 0 && len(lessons) <= maxBuiltLessons && len(modules) <= maxBuiltModules && !slices.ContainsFunc(lessons, invalid)
}

// buildCourse returns the write that creates a whole course, so that no replica ever shows half of it.
func buildCourse() kit.Write {
	outline := fmt.Sprintf("a list of 1 to %d lessons in at most %d modules, each with module and title (1 to %d bytes), "+
		"and optionally minutes (0 to %d) and section (an element id)", maxBuiltLessons, maxBuiltModules, maxTitle, maxMinutes)
	return kit.Write{
		Fields: kit.Fields{
			"title": kit.Text(1, maxTitle), "lessons": kit.Custom(outline, validOutline),
			"document": kit.Element("Document").Optional(), "sequential": kit.Bool().Optional(),
		},
		Draft: draftCourse,
	}
}

func draftCourse(s *kit.Space, a kit.Args, d *kit.Draft) error {
	course := d.Create(courseType)
	if d.SetGiven(course, a, "title"); a.Has("document") {
		d.Link(course, a.Element("document"), sourceLabel)
	}
	var unit, previous op.Element
	lessons := kit.Get[[]outlined](a, "lessons")
	for i, l := range lessons {
		if i == 0 || l.Module != lessons[i-1].Module {
			unit = d.Create(moduleType)
			d.Set(unit, "title", l.Module)
			d.Relate(unit, kit.PartOf, course)
		}
		e := d.Create(lessonType)
		d.Set(e, "title", l.Title)
		d.Set(e, "minutes", l.Minutes)
		d.Relate(e, kit.PartOf, unit)
		if len(l.Section) > 0 {
			section, live := document.SectionOf(s.Graph, s.Schema(), op.Element(l.Section))
			if !live {
				return step.DenyNotFound.Errorf("the section of lesson %d is no Section, or was deleted", i+1)
			}
			d.Link(e, section, sourceLabel)
		}
		if i > 0 && a.Bool("sequential") {
			d.Relate(e, prerequisite, previous)
		}
		previous = e
	}
	return nil
}
