package learn

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Before op.CharterV3, a course has only what its creator made. From then on the owners may do all that a teacher may, so that a
// course outlasts its teacher, and answers and grades are private.

// wholeOf returns the live or deleted element that another is a part of, or zero.
func wholeOf(s *kit.Space, e op.Element) op.Element {
	edges := s.AllOut(e, kit.PartOf)
	if len(edges) == 0 || s.Creation(edges[len(edges)-1].Vertex) == nil {
		return op.Element{}
	}
	return edges[len(edges)-1].Vertex
}

// teacherOf returns the creator of a course, or of the course of a module, a lesson or an assignment.
func teacherOf(s *kit.Space, e op.Element) op.Key {
	const depth = 3 // of an assignment
	for i := 0; i < depth && feature.Succession.InCharter(s.CharterVersion()); i++ {
		whole := wholeOf(s, e)
		if whole == (op.Element{}) {
			break
		}
		e = whole
	}
	return s.Creator(e)
}

// isByTeacher reports whether an element was created by someone who taught another then.
func isByTeacher(s *kit.Space, e, taught op.Element) bool {
	return s.Creator(e) == teacherOf(s, taught) || s.MadeByOwner(e)
}

// teaches reports whether the user may add parts to an element, and grade the answers in it.
func teaches(s *kit.Space, e op.Element) bool {
	return s.Me == teacherOf(s, e) || s.Role == op.Owner && feature.Succession.InCharter(s.CharterVersion())
}

// assignmentOf returns the live assignment that a record answers and the user teaches.
func assignmentOf(s *kit.Space, submission op.Element) (_ op.Element, found bool) {
	for _, x := range append(s.In(submission, completedBy, assignmentType), s.Out(submission, kit.PartOf, assignmentType)...) {
		if x.Relation.Op() == submission.Op() && teaches(s, x.Vertex) {
			return x.Vertex, true
		}
	}
	return op.Element{}, false
}

// IsCoursework reports whether a draft is of a kind that ScopeOf is for.
func IsCoursework(d *op.Draft) bool { return d.Kind == submit || d.Kind == grade }

// ScopeOf returns the scope of a submission or a grade that this package has drafted under op.CharterV3.
func ScopeOf(s *kit.Space, d *op.Draft) op.Scope {
	about := d.Mutations[len(d.Mutations)-1].To
	if d.Kind == submit {
		return op.ScopeOfCoursework(s.Me, teacherOf(s, about))
	}
	assignment, _ := assignmentOf(s, about)
	return op.ScopeOfCoursework(s.Creator(about), teacherOf(s, assignment))
}
