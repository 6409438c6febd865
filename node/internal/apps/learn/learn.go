package learn

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The types of vertices and relations.
const (
	courseType     = "Course"
	moduleType     = "Module"
	lessonType     = "Lesson"
	assignmentType = "Assignment"
	recordType     = "ProgressRecord"

	prerequisite = "prerequisite"
	completedBy  = "completed_by"
	grades       = "grades"
)

// The requests whose operations are private from op.CharterV3 on.
const (
	submit = "submit_assignment"
	grade  = "grade_submission"
)

// The ranges of values. Views clamp stored numbers to them.
const (
	maxTitle    = 200
	maxAnswer   = 2000
	maxPosition = 1_000_000
	maxMinutes  = 10_000
	maxScore    = 100
)

// Module returns the module.
func Module() module.Module {
	title, position, score := kit.Text(1, maxTitle), kit.Int(-maxPosition, maxPosition).Optional(), kit.Int(0, maxScore)
	pair := kit.Fields{"lesson": kit.Element(lessonType), "requires": kit.Element(lessonType)}
	learner, limit := kit.Identity().Optional(), kit.ListLimit()
	app := kit.App{
		Name: "learn",
		Types: []kit.Type{{
			Name: recordType, Create: kit.Anyone(), Registers: kit.Registers(kit.AtCreation(), "answer", "score", "feedback"),
			Relations: []kit.Relation{{Name: grades, To: recordType, Create: kit.AtCreation()}},
			Rules: []module.Rule{{ // a private operation cannot create a relation from the assignment
				Type: kit.PartOf, From: recordType, To: assignmentType, Codes: []op.Code{op.CreateRelation}, By: kit.AtCreation(), Charter: feature.PrivateCoursework.Charter(),
			}},
		}},
		Writes: map[string]kit.Write{
			"build_course":        buildCourse(),
			"add_prerequisite":    {Fields: pair, Draft: addPrerequisite},
			"remove_prerequisite": {Fields: pair, Draft: removePrerequisite},
			"complete_lesson":     {Fields: kit.Fields{"lesson": kit.Element(lessonType)}, Draft: completeLesson},
			submit: {
				Fields: kit.Fields{"assignment": kit.Element(assignmentType), "answer": kit.Text(1, maxAnswer)}, Draft: submitAssignment,
			},
			grade: {
				Fields: kit.Fields{"submission": kit.Element(recordType), "score": score, "feedback": kit.Text(0, maxAnswer).Optional()},
				Draft:  gradeSubmission,
			},
		},
		Views: map[string]kit.View{
			"view_courses":   {Fields: kit.Fields{"learner": learner, "limit": limit}, Render: viewCourses},
			"view_course":    {Fields: kit.Fields{"course": kit.Element(), "learner": learner}, Render: viewCourse},
			"view_lesson":    {Fields: kit.Fields{"lesson": kit.Element(), "learner": learner, "limit": limit}, Render: viewLesson},
			"view_gradebook": {Fields: kit.Fields{"course": kit.Element(), "limit": limit}, Render: viewGradebook},
		},
	}
	teacher := module.Who{Creator: true, Successor: true}
	declare := func(name, parentField, parent string, registers kit.Fields, relations ...kit.Relation) {
		r := kit.Record{Type: name, Registers: registers, ParentField: parentField, Parent: kit.Element(parent)}
		if parent != "" {
			r.MayAdd = teaches
			relations = append(relations, kit.Relation{Name: kit.PartOf, To: parent, Create: kit.AtCreation()})
		}
		r.AddWrites(app.Writes)
		app.Types = append(app.Types, kit.Type{
			Name: name, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(), Registers: kit.Registers(teacher, r.Names()...), Relations: relations,
		})
	}
	completion := kit.Relation{Name: completedBy, To: recordType, Create: kit.Anyone()}
	declare(courseType, "", "", kit.Fields{"title": title, "required": kit.Int(1, 100).Optional()})
	declare(moduleType, "course", courseType, kit.Fields{"title": title, "position": position})
	declare(lessonType, "module", moduleType,
		kit.Fields{"title": title, "position": position, "minutes": kit.Int(0, maxMinutes).Optional(), "optional": kit.Bool().Optional()},
		completion, kit.Relation{Name: prerequisite, To: lessonType, Create: teacher, Delete: teacher})
	declare(assignmentType, "lesson", lessonType, kit.Fields{"title": title, "position": position, "pass_mark": score}, completion)
	app.Writes["delete_module"] = kit.RestrictedDeletion("module", moduleType, "delete its lessons first", shownLessons)
	return app.Module()
}
