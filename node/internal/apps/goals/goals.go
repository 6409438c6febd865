package goals

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The types of vertices and relations.
const (
	goalType      = "Goal"
	milestoneType = "Milestone"
	taskType      = "Task"
	eventType     = "Event"
	resourceType  = "Resource"

	dependsOn    = "depends_on"
	scheduledFor = "scheduled_for"
	ownedBy      = "owned_by"
)

// Statuses. Tasks have todo, doing and done; events planned and done; goals planned, active and done.
const (
	todo    = "todo"
	planned = "planned"
	doing   = "doing"
	active  = "active"
	done    = "done"
)

// The ranges of numbers. Views clamp stored values to them, so sums cannot overflow.
const (
	maxDate     = 1_000_000
	maxDays     = 1000
	maxPriority = 3
	maxCapacity = 100
)

// Module returns the module.
func Module() module.Module {
	title, date := kit.Text(1, 200), kit.Int(0, maxDate).Optional()
	priority, days := kit.Int(0, maxPriority).Optional(), kit.Int(0, maxDays).Optional()
	container := kit.Element(goalType, milestoneType).Optional()
	app := kit.App{
		Name: "goals", Analyses: analyses(),
		Writes: map[string]kit.Write{
			"move_task":         assignment("part_of", kit.PartOf, goalType, milestoneType),
			"assign_task":       assignment("resource", ownedBy, resourceType),
			"schedule_task":     assignment("event", scheduledFor, eventType),
			"add_dependency":    {Fields: dependencyFields(), Draft: addDependency},
			"remove_dependency": {Fields: dependencyFields(), Draft: removeDependency},
		},
		Views: map[string]kit.View{
			"view_goals":        {Fields: kit.Fields{"today": date, "limit": kit.ListLimit()}, Render: viewGoals},
			"view_progress":     {Fields: kit.Fields{"goal": kit.Element(), "today": date, "limit": kit.ListLimit()}, Render: viewProgress},
			"view_kanban":       {Fields: kit.Fields{"goal": container, "limit": kit.ListLimit()}, Render: viewKanban},
			"view_timeline":     {Fields: kit.Fields{"goal": container, "today": date, "limit": kit.ListLimit()}, Render: viewTimeline},
			"view_dependencies": {Fields: kit.Fields{"goal": container, "limit": kit.ListLimit()}, Render: viewDependencies},
			"view_load":         {Fields: kit.Fields{"today": date, "limit": kit.ListLimit()}, Render: viewLoad},
		},
	}
	declare := func(r kit.Record, editors module.Who, relations ...kit.Relation) {
		r.AddWrites(app.Writes)
		t := kit.Type{
			Name: r.Type, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(), Registers: kit.Registers(editors, r.Names()...), Relations: relations,
		}
		if r.Type == resourceType {
			t.Rules = []module.Rule{userRule()}
		}
		app.Types = append(app.Types, t)
	}
	open := func(name, to string) kit.Relation {
		return kit.Relation{Name: name, To: to, Create: kit.Anyone(), Delete: kit.Anyone()}
	}
	declare(kit.Record{Type: goalType, Registers: kit.Fields{"title": title, "priority": priority, "deadline": date}}, kit.CreatorOrAdmin())
	declare(kit.Record{
		Type: milestoneType, Registers: kit.Fields{"title": title, "deadline": date}, ParentField: "goal", Parent: kit.Element(goalType),
	}, kit.CreatorOrAdmin(), kit.Relation{Name: kit.PartOf, To: goalType, Create: kit.AtCreation()})
	declare(kit.Record{
		Type: taskType, ParentField: "part_of", Parent: container,
		Registers: kit.Fields{
			"title": title, "status": kit.OneOf(todo, doing, done).Optional(), "priority": priority, "deadline": date, "estimate": days, "spent": days,
		},
	}, kit.Anyone(), open(kit.PartOf, ""), open(dependsOn, taskType), open(scheduledFor, eventType), open(ownedBy, resourceType))
	declare(kit.Record{
		Type: eventType, Registers: kit.Fields{"title": title, "start": date, "status": kit.OneOf(planned, done).Optional()},
	}, kit.CreatorOrAdmin())
	declare(kit.Record{
		Type: resourceType, Registers: kit.Fields{"name": title, "capacity": kit.Int(1, maxCapacity).Optional()},
	}, kit.CreatorOrAdmin())
	return app.Module()
}

// assignment returns the write that replaces a task's relation of which only one counts, or clears it.
func assignment(field, relation string, types ...string) kit.Write {
	return kit.Write{
		Fields: kit.Fields{"task": kit.Element(taskType), field: kit.Element(types...).Optional()},
		Draft: func(s *kit.Space, a kit.Args, d *kit.Draft) error {
			old := s.Out(a.Element("task"), relation, types...)
			if relation == kit.PartOf {
				old = placements(s, a.Element("task"))
			}
			d.Unrelate(old)
			if a.Has(field) {
				d.Relate(a.Element("task"), relation, a.Element(field))
			}
			if len(d.Mutations) == 0 {
				return step.DenyNoChange.Errorf("the task has no %s to clear; give the field to set one", field)
			}
			return nil
		},
	}
}

func dependencyFields() kit.Fields {
	return kit.Fields{"task": kit.Element(taskType), dependsOn: kit.Element(taskType)}
}

func addDependency(s *kit.Space, a kit.Args, d *kit.Draft) error {
	d.Relate(a.Element("task"), dependsOn, a.Element(dependsOn))
	return readPlan(s).CheckNew(a.Element("task"), a.Element(dependsOn))
}

func removeDependency(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	return d.Detach(a.Element("task"), dependsOn, a.Element(dependsOn))
}
