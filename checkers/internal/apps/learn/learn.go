// Package learn describes the application Learn, and checks that progress and grades come from those who may give them
// (APP-LEARN).
package learn

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

const farthest, longestLesson = 1_000_000, 10_000

// App describes it.
func App() apps.App {
	limit := apps.ListLimit()
	answers := relation(model.CreatingOp, "Assignment")
	answers.Create[0].Third = true
	p := apps.Projection{
		Name: "learn", Writes: writes(), Invariants: invariants(),
		Meanings: apps.Meanings{
			"learner":  "identity of the learner, by default the user",
			"limit":    "most items in each list, 50 by default",
			"title":    "its title",
			"position": "its place among its siblings; equal ones are ordered by age",
		},
		Types: map[string]model.VertexRules{"ProgressRecord": {
			Permissions: model.Permissions{Create: apps.By(model.AnyWriter), Props: apps.Registers(nil, model.CreatingOp, "answer", "score", "feedback")},
			Relations:   map[string]model.RelationRules{"grades": relation(model.CreatingOp, "ProgressRecord"), "part_of": answers},
		}},
		Views: map[string]apps.ViewSpec{
			"view_courses": {
				About:     "Shows the courses, with a learner's standing and next step in each. Needs release 4.",
				ForAgents: true,
				Optional:  apps.Fields{"learner": apps.Identity, "limit": limit}, Render: viewCourses,
				Conditional: []string{"courses[].standing.last_grade"},
			},
			"view_course": {
				About:     "Shows the modules and lessons of a course, with a learner's progress.",
				Meanings:  apps.Meanings{"course": "the course"},
				ForAgents: true,
				Required:  apps.Fields{"course": apps.ElementID},
				Optional:  apps.Fields{"learner": apps.Identity},
				Render:    viewCourse,

				Conditional: []string{"course.standing.last_grade", "modules[].lessons[].assignments[].last_grade"},
			},
			"view_lesson": {
				About:     "Shows a lesson, with a learner's submissions and grades.",
				Meanings:  apps.Meanings{"lesson": "the lesson"},
				ForAgents: true,
				Required:  apps.Fields{"lesson": apps.ElementID}, Optional: apps.Fields{"learner": apps.Identity, "limit": limit}, Render: viewLesson,
				Conditional: []string{"lesson.assignments[].last_grade"},
			},
			"view_gradebook": {
				About:     "Shows the standing of all learners in a course, and the submissions that await a grade.",
				Meanings:  apps.Meanings{"course": "the course"},
				ForAgents: true,
				Required:  apps.Fields{"course": apps.ElementID},
				Optional:  apps.Fields{"limit": limit},
				Render:    viewGradebook,

				Conditional: []string{"learners[].standing.last_grade"},
			},
		},
	}
	for _, r := range records() {
		r.Editors, r.ParentDenial = teachers, notTaught
		r.AddTo(&p)
	}
	p.Writes["delete_module"] = p.Writes["delete_module"].Described(
		"Deletes a module, from release 5 on only if it has no lessons. Its creator and admins may.", apps.Meanings{"module": "the module"})
	return p.App()
}

func relation(creators model.Actors, target string) model.RelationRules {
	return model.RelationRules{Permissions: model.Permissions{Create: apps.By(creators)}, Target: target}
}

func records() []apps.Record {
	title, position := apps.TextOf(1, 200), apps.IntRange(-farthest, farthest)
	completion, prerequisite := relation(model.AnyWriter, "ProgressRecord"), relation(teachers, "Lesson")
	prerequisite.Delete = apps.By(teachers)
	return []apps.Record{
		{
			Type: "Course", Required: apps.Fields{"title": title}, Optional: apps.Fields{"required": apps.IntRange(1, 100)},
			Meanings: apps.Meanings{"required": "percentage of its required lessons that completes it, 100 by default"},
		},
		{
			Type: "Module", Required: apps.Fields{"title": title}, Optional: apps.Fields{"position": position},
			ParentField: "course", ParentTypes: []string{"Course"},
			Meanings:  apps.Meanings{"course": "its course, which the user teaches"},
			Relations: map[string]model.RelationRules{"part_of": relation(model.CreatingOp, "Course")},
		},
		{
			Type: "Lesson", Required: apps.Fields{"title": title},
			Optional:    apps.Fields{"position": position, "minutes": apps.IntRange(0, longestLesson), "optional": apps.Boolean},
			ParentField: "module", ParentTypes: []string{"Module"},
			Meanings: apps.Meanings{
				"module":   "its module, in a course that the user teaches",
				"minutes":  "how long it takes",
				"optional": "the course is complete without it",
			},
			Relations: map[string]model.RelationRules{
				"part_of": relation(model.CreatingOp, "Module"), "prerequisite": prerequisite, "completed_by": completion,
			},
		},
		{
			Type: "Assignment", Required: apps.Fields{"title": title, "pass_mark": apps.IntRange(0, 100)}, Optional: apps.Fields{"position": position},
			ParentField: "lesson", ParentTypes: []string{"Lesson"},
			Meanings: apps.Meanings{
				"lesson":    "its lesson, in a course that the user teaches",
				"pass_mark": "lowest score that passes, from 0 to 100",
			},
			Relations: map[string]model.RelationRules{"part_of": relation(model.CreatingOp, "Lesson"), "completed_by": completion},
		},
	}
}

func writes() map[string]apps.WriteSpec {
	pair := apps.Fields{"lesson": apps.ElementID, "requires": apps.ElementID}
	lessons := map[string][]string{"lesson": {"Lesson"}, "requires": {"Lesson"}}
	studied := apps.Creates("ProgressRecord", nil, apps.Mutation{model.CreateRelation, "completed_by", apps.Field("lesson"), 0})
	return map[string]apps.WriteSpec{
		"build_course": {
			About: "Creates a course with its modules and lessons in one operation.",
			Meanings: apps.Meanings{
				"lessons":    "up to 24 maps of module (a title), title, minutes and section",
				"document":   "the document that it is built from",
				"sequential": "each lesson requires the one before",
			},
			ForAgents: true,
			Required:  apps.Fields{"title": apps.TextOf(1, 200), "lessons": validOutline},
			Optional:  apps.Fields{"document": apps.ElementID, "sequential": apps.Boolean},
			Names:     map[string][]string{"document": {"Document"}}, Denial: lacksSection, Effect: builtAsOutlined,
		},
		"add_prerequisite": {
			About:    "Locks a lesson until another is complete, unless that closes a cycle.",
			Meanings: apps.Meanings{"lesson": "the lesson that is locked", "requires": "the lesson that unlocks it"},
			Required: pair, Names: lessons, Denial: refusesPrerequisite,
			Says: apps.Mutations(apps.Mutation{model.CreateRelation, "prerequisite", apps.Field("lesson"), apps.Field("requires")}),
		},
		"remove_prerequisite": {
			About:    "Removes a prerequisite of a lesson.",
			Meanings: apps.Meanings{"lesson": "the lesson that is locked", "requires": "the lesson that unlocks it"},
			Required: pair, Names: lessons,
			Denial: func(s *apps.Scene, f apps.Values) string {
				if len(named(s, f)) == 0 {
					return "there is no such prerequisite"
				}
				for _, e := range named(s, f) { // an owner may have added it to another's lesson
					if why := s.ForbidsAll(teachers, e); why != "" {
						return why
					}
				}
				return ""
			},
			Effect: func(s, _ *apps.Scene, f apps.Values, o *model.Operation) string {
				return apps.DeletesRelations(o, named(s, f), 0)
			},
		},
		"complete_lesson": {
			About:    "Records that the user has studied a lesson.",
			Meanings: apps.Meanings{"lesson": "the lesson, which must not be locked"},
			Required: apps.Fields{"lesson": apps.ElementID}, Names: lessons, Says: studied,
			Denial: func(s *apps.Scene, f apps.Values) string {
				u := newSchool(s).student(s.User)
				if u.studied(f.Element("lesson")) {
					return "the user has already studied the lesson"
				}
				return u.barred(f.Element("lesson"))
			},
		},
		"submit_assignment": {
			About:    "Submits an answer to an assignment. Under charter version 3 only the user, the teacher and the owners can read it.",
			Meanings: apps.Meanings{"answer": "the text of the answer", "assignment": "the assignment"},
			Required: apps.Fields{"assignment": apps.ElementID, "answer": apps.TextOf(1, 2000)},
			Names:    map[string][]string{"assignment": {"Assignment"}}, Says: submits, Effect: submittedPrivately,
			Denial: func(s *apps.Scene, f apps.Values) string {
				u, e := newSchool(s).student(s.User), f.Element("assignment")
				if state := u.result(e); state == "submitted" || state == "passed" {
					return "the assignment is " + state
				}
				return u.barred(u.parent(e))
			},
		},
		"grade_submission": {
			About: "Grades a submission. Its teacher may. Under charter version 3 owners may too, and the grade is as private as the answer.",
			Meanings: apps.Meanings{
				"score":      "from 0 to 100",
				"submission": "the submission",
				"feedback":   "a comment for the learner",
			},
			Required: apps.Fields{"submission": apps.ElementID, "score": apps.IntRange(0, 100)}, Optional: apps.Fields{"feedback": apps.TextOf(0, 2000)},
			Names: map[string][]string{"submission": {"ProgressRecord"}}, Denial: notTheTeacher, Effect: gradedPrivately,
			Says: apps.Creates("ProgressRecord", []string{"score", "feedback"}, apps.Mutation{model.CreateRelation, "grades", 0, apps.Field("submission")}),
		},
	}
}

// named returns the relations of the prerequisite that a request names.
func named(s *apps.Scene, f apps.Values) []apps.ID {
	return s.Between(f.Element("lesson"), "prerequisite", f.Element("requires"))
}

func refusesPrerequisite(s *apps.Scene, f apps.Values) string {
	c, from, to := newSchool(s), f.Element("lesson"), f.Element("requires")
	if !slices.Contains(c.lessons, from) || !slices.Contains(c.lessons, to) {
		return "a lesson is in no course"
	}
	if why := s.ForbidsAll(teachers, from); why != "" {
		return why
	}
	return apps.RefusesArc(c.arcs, from, to)
}

func notTheTeacher(s *apps.Scene, f apps.Values) string {
	if len(gradable(s, f.Element("submission"))) > 0 {
		return ""
	}
	return "the record answers no assignment of this user"
}
