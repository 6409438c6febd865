package learn

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// catalog is the index of a space's courses. Lessons are numbered course by course, each in its order.
type catalog struct {
	*kit.DAG
	courses  []op.Element
	lessons  []lesson
	parts    map[op.Element][]int // the lessons of each course and module
	lessonOf map[op.Element]int   // each assignment
	arcsOf   map[int][]kit.Arc    // each lesson, oldest first
}

type lesson struct {
	optional    bool
	assignments []op.Element
}

func readCatalog(s *kit.Space) *catalog {
	return kit.Memo(s, "catalog", op.Element{}, func() *catalog {
		c := &catalog{courses: s.All(courseType), parts: map[op.Element][]int{}, lessonOf: map[op.Element]int{}, arcsOf: map[int][]kit.Arc{}}
		var vertices []op.Element
		for _, course := range c.courses {
			for _, unit := range parts(s, course, moduleType) {
				for _, e := range parts(s, unit, lessonType) {
					i, l := len(vertices), readLesson(s, e)
					vertices, c.lessons = append(vertices, e), append(c.lessons, l)
					c.parts[course], c.parts[unit] = append(c.parts[course], i), append(c.parts[unit], i)
					for _, assignment := range l.assignments {
						c.lessonOf[assignment] = i
					}
				}
			}
		}
		c.DAG = s.DAG(vertices, prerequisite)
		for _, arc := range c.Arcs {
			c.arcsOf[arc.From] = append(c.arcsOf[arc.From], arc)
		}
		return c
	})
}

func readLesson(s *kit.Space, e op.Element) lesson {
	return kit.Memo(s, "lesson", e, func() lesson { return lesson{kit.Decode[bool](s, e, optionalProp), parts(s, e, assignmentType)} })
}

// parts returns the parts of an element in their order. A rule cannot restrict who created a relation's target, so it leaves
// out here what those who do not teach it have attached. A part that claims several parents belongs to the last.
func parts(s *kit.Space, whole op.Element, partType string) []op.Element {
	return kit.Memo(s, "parts: "+partType, whole, func() []op.Element {
		all := slices.DeleteFunc(s.Sources(whole, kit.PartOf, partType), func(e op.Element) bool {
			parent, _ := s.Target(e, kit.PartOf)
			return parent != whole || !isByTeacher(s, e, whole)
		})
		position := map[op.Element]int64{}
		for _, e := range all {
			position[e] = s.Int(e, "position", -maxPosition, maxPosition)
		}
		slices.SortFunc(all, func(a, b op.Element) int { return cmp.Or(cmp.Compare(position[a], position[b]), byAge(s, a, b)) })
		return all
	})
}

func byAge(s *kit.Space, a, b op.Element) int {
	return cmp.Or(cmp.Compare(s.Clock(a), s.Clock(b)), a.Compare(b))
}

// IsLessonOf reports whether a course would show a lesson in a module, if that were not deleted.
func IsLessonOf(s *kit.Space, lesson, module op.Element) bool {
	return wholeOf(s, lesson) == module && isByTeacher(s, lesson, module)
}
