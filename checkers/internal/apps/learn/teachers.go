package learn

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// teachers are those who may change a course and its parts.
const teachers = model.ItsCreator | model.Successors

// creation returns the operation that created a live or deleted element.
func creation(s *apps.Scene, e apps.ID) *model.Operation { return s.History.Ops[apps.CreatorOf(e[:])] }

// wholeOf returns the live or deleted element that another is a part of, or the zero id.
func wholeOf(s *apps.Scene, e apps.ID) (whole apps.ID) {
	for _, r := range s.AllOut(e, "part_of") {
		whole = s.Graph.Target(r)
	}
	if s.State(whole) == "missing" {
		return apps.ID{}
	}
	return whole
}

// teacherOf returns the creator of an element or, under charter version 3, of its course.
func teacherOf(s *apps.Scene, e apps.ID) decode.Key {
	whole := wholeOf(s, e)
	if whole == (apps.ID{}) || !feature.Succession.InCharter(s.Graph.Set.CharterVersion()) {
		return creation(s, e).User
	}
	return teacherOf(s, whole)
}

// isByTeacher reports whether the teacher of one element created another, or an owner under charter version 3 did.
func isByTeacher(s *apps.Scene, e, taught apps.ID) bool {
	o := creation(s, e)
	return o.User == teacherOf(s, taught) || !o.BeforeUpgrade() && s.Graph.Set.Authz.AuthorRole(o) == model.RoleOwner
}

// notTaught says why the user may not add to an element or grade in it, or returns "".
func notTaught(s *apps.Scene, e apps.ID) string {
	if teacherOf(s, e) == s.User || feature.Succession.InCharter(s.Graph.Set.CharterVersion()) && s.Role == model.RoleOwner {
		return ""
	}
	return "the user does not teach the course"
}

// gradable returns the assignments that a record answers and the user teaches.
func gradable(s *apps.Scene, submission apps.ID) []apps.ID {
	c := newSchool(s)
	return apps.Where(s.All("Assignment"), func(e apps.ID) bool { return notTaught(s, e) == "" && slices.Contains(c.records(e), submission) })
}

// submits expects the operation of a submission. A private one cannot create a relation from the assignment.
func submits(w *apps.Write) (why, skip string) {
	relation := apps.Mutation{model.CreateRelation, "completed_by", apps.Field("assignment"), 0}
	if w.Op.Private() {
		relation = apps.Mutation{model.CreateRelation, "part_of", 0, apps.Field("assignment")}
	}
	return apps.Creates("ProgressRecord", []string{"answer"}, relation)(w)
}

func submittedPrivately(s, _ *apps.Scene, f apps.Values, o *model.Operation) string {
	return wrongScope(s, o, s.User, f.Element("assignment"))
}

func gradedPrivately(s, _ *apps.Scene, f apps.Values, o *model.Operation) string {
	submission := f.Element("submission")
	return wrongScope(s, o, s.Creator(submission), gradable(s, submission)[0])
}

// wrongScope says how the scope of a submission or a grade differs from the one that the charter calls for, or returns "".
func wrongScope(s *apps.Scene, o *model.Operation, learner decode.Key, assignment apps.ID) string {
	switch {
	case !feature.PrivateCoursework.InCharter(s.Graph.Set.CharterVersion()) && o.Private():
		return "that is private before charter version 3"
	case feature.PrivateCoursework.InCharter(s.Graph.Set.CharterVersion()) && (!o.Private() || o.Sealed.Epoch.Scope != model.CourseworkScope(learner, teacherOf(s, assignment))):
		return "that is not encrypted for the learner, the teacher and the owners"
	}
	return ""
}
