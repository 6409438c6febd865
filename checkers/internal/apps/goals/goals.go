// Package goals describes the application Goals, and checks its schedules against gonum's algorithms (APP-GOALS).
package goals

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

const lastDay, longestTask = 1_000_000, 1000

// App describes it.
func App() apps.App {
	day, limit := apps.IntRange(0, lastDay), apps.ListLimit()
	pair := apps.Fields{"task": apps.ElementID, "depends_on": apps.ElementID}
	tasks := map[string][]string{"task": {"Task"}, "depends_on": {"Task"}}
	p := apps.Projection{
		Name: "goals", Types: map[string]model.VertexRules{}, Invariants: invariants(),
		Meanings: apps.Meanings{
			"today":    "day from which open tasks are scheduled",
			"limit":    "most items in each list, 50 by default",
			"title":    "its title",
			"priority": "from 0 to 3, which is the most urgent",
			"deadline": "day by which it should be done; 0 for none",
			"task":     "the task",
		},
		Writes: map[string]apps.WriteSpec{
			"move_task": replacement("part_of", "part_of", "Goal", "Milestone").Described(
				"Moves a task to a goal or a milestone.",
				apps.Meanings{"part_of": "the goal or milestone; without it, none"}),
			"assign_task": replacement("resource", "owned_by", "Resource").Described(
				"Gives a task to a resource.", apps.Meanings{"resource": "its owner; without it, none"}),
			"schedule_task": replacement("event", "scheduled_for", "Event").Described(
				"Makes a task wait for an event.", apps.Meanings{"event": "the event; without it, none"}),
			"add_dependency": {
				About:    "Makes a task wait for another, unless that closes a cycle.",
				Meanings: apps.Meanings{"depends_on": "the task that it waits for", "task": "the task that waits"},
				Required: pair, Names: tasks,
				Denial: func(s *apps.Scene, f apps.Values) string {
					return apps.RefusesArc(s.Arcs(s.All("Task"), "depends_on"), f.Element("task"), f.Element("depends_on"))
				},
				Says: apps.Mutations(apps.Mutation{model.CreateRelation, "depends_on", apps.Field("task"), apps.Field("depends_on")}),
			},
			"remove_dependency": {
				About:    "Removes a dependency between two tasks.",
				Meanings: apps.Meanings{"depends_on": "the task that it waits for", "task": "the task that waits"},
				Required: pair, Names: tasks,
				Denial: func(s *apps.Scene, f apps.Values) string {
					if len(named(s, f)) == 0 {
						return "there is no such dependency"
					}
					return ""
				},
				Effect: func(s, _ *apps.Scene, f apps.Values, o *model.Operation) string {
					return apps.DeletesRelations(o, named(s, f), 0)
				},
			},
		},
		Views: map[string]apps.ViewSpec{
			"view_goals": {
				About:     "Shows the goals with their progress, the events and the resources. Needs release 4.",
				ForAgents: true,
				Optional:  apps.Fields{"today": day, "limit": limit}, Render: render(project.overview),
				Conditional: []string{"resources[].user"},
			},
			"view_progress": {
				About:     "Shows the progress of a goal and of its milestones.",
				Meanings:  apps.Meanings{"goal": "the goal"},
				ForAgents: true,
				Required:  apps.Fields{"goal": apps.ElementID}, Optional: apps.Fields{"today": day, "limit": limit}, Render: render(project.dashboard),
			},
			"view_kanban": {
				About:     "Shows tasks in the columns todo, planned, doing and done.",
				Meanings:  apps.Meanings{"goal": "a goal or a milestone; without it, all tasks"},
				ForAgents: true,
				Optional:  apps.Fields{"goal": apps.ElementID, "limit": limit}, Render: render(project.kanban),
				Conditional: []string{"columns[].cards[].assignee"},
			},
			"view_timeline": {
				About:     "Shows the schedule of the open tasks, and its critical path.",
				Meanings:  apps.Meanings{"goal": "a goal or a milestone; without it, all tasks"},
				ForAgents: true,
				Optional:  apps.Fields{"goal": apps.ElementID, "today": day, "limit": limit},
				Render:    render(project.timeline),
			},
			"view_dependencies": {
				About:     "Shows the dependency diagram, and which dependencies are suspended.",
				Meanings:  apps.Meanings{"goal": "a goal or a milestone; without it, all tasks"},
				ForAgents: true,
				Optional:  apps.Fields{"goal": apps.ElementID, "limit": limit}, Render: render(project.diagram),
			},
			"view_load": {
				About:     "Shows how many tasks each resource has on each day.",
				ForAgents: true,
				Optional:  apps.Fields{"today": day, "limit": limit}, Render: render(project.load),
				Conditional: []string{"resources[].user"},
			},
		},
	}
	for _, r := range records() {
		r.AddTo(&p)
	}
	addAssignees(&p)
	app := p.App()
	app.Critical = isCritical
	return app
}

func records() []apps.Record {
	const owners = model.ItsCreator | model.AdminsAndUp
	titled, day := apps.Fields{"title": apps.TextOf(1, 200)}, apps.IntRange(0, lastDay)
	priority, days := apps.IntRange(0, 3), apps.IntRange(0, longestTask)
	free := func(target string) model.RelationRules {
		return model.RelationRules{Permissions: model.Permissions{Create: apps.By(model.AnyWriter), Delete: apps.By(model.AnyWriter)}, Target: target}
	}
	return []apps.Record{
		{Type: "Goal", Editors: owners, Required: titled, Optional: apps.Fields{"priority": priority, "deadline": day}},
		{
			Type: "Milestone", Editors: owners, Required: titled, Optional: apps.Fields{"deadline": day}, ParentField: "goal", ParentTypes: []string{"Goal"},
			Meanings:  apps.Meanings{"goal": "the goal that it is part of"},
			Relations: map[string]model.RelationRules{"part_of": {Permissions: model.Permissions{Create: apps.By(model.CreatingOp)}, Target: "Goal"}},
		},
		{
			Type: "Task", Editors: model.AnyWriter, Required: titled,
			Optional: apps.Fields{"status": apps.OneOf("todo", "doing", "done"), "priority": priority, "deadline": day, "estimate": days, "spent": days},
			Meanings: apps.Meanings{
				"part_of":  "its goal or milestone",
				"status":   "todo, doing or done",
				"estimate": "days that it should take",
				"spent":    "days that it has taken",
			},
			ParentField: "part_of", ParentTypes: []string{"Goal", "Milestone"}, ParentOptional: true,
			Relations: map[string]model.RelationRules{
				"part_of": free(""), "depends_on": free("Task"), "scheduled_for": free("Event"), "owned_by": free("Resource"),
			},
		},
		{
			Type: "Event", Editors: owners, Required: titled, Optional: apps.Fields{"start": day, "status": apps.OneOf("planned", "done")},
			Meanings: apps.Meanings{"start": "its day", "status": "planned or done"},
		},
		{
			Type: "Resource", Editors: owners, Required: apps.Fields{"name": apps.TextOf(1, 200)}, Optional: apps.Fields{"capacity": apps.IntRange(1, 100)},
			Meanings: apps.Meanings{"name": "its name", "capacity": "how many tasks it can do at once"},
		},
	}
}

// named returns the relations of the dependency that a request names.
func named(s *apps.Scene, f apps.Values) []apps.ID {
	return s.Between(f.Element("task"), "depends_on", f.Element("depends_on"))
}

// replacement describes a request that sets or clears a task's parent, owner or event.
func replacement(field, relation string, types ...string) apps.WriteSpec {
	current := func(s *apps.Scene, f apps.Values) []apps.ID {
		if relation == "part_of" {
			return placements(s, f.Element("task"))
		}
		return s.Out(f.Element("task"), relation, types...)
	}
	return apps.WriteSpec{
		Required: apps.Fields{"task": apps.ElementID}, Optional: apps.Fields{field: apps.ElementID},
		Names: map[string][]string{"task": {"Task"}, field: types},
		Denial: func(s *apps.Scene, f apps.Values) string {
			if len(current(s, f)) == 0 && !f.Has(field) {
				return "there is nothing to clear"
			}
			return ""
		},
		Effect: func(before, after *apps.Scene, f apps.Values, o *model.Operation) string {
			old := current(before, f)
			if !f.Has(field) {
				return apps.DeletesRelations(o, old, 0)
			}
			if len(after.Between(f.Element("task"), relation, f.Element(field))) == 0 {
				return "the task does not get that " + field
			}
			return apps.DeletesRelations(o, old, 1)
		},
	}
}
