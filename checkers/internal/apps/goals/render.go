package goals

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
)

// list renders the newest of some elements.
func (p project) list(all []apps.ID, render func(apps.ID) apps.Object) (list []apps.Object) {
	for _, e := range apps.Trailing(p.Scene, p.request, all) {
		list = append(list, render(e))
	}
	return list
}

func (p project) overview() apps.Object {
	return apps.Object{
		"goals": p.list(p.All("Goal"), p.goal), "events": p.list(p.All("Event"), p.event), "resources": p.list(p.All("Resource"), p.resource),
		"tasks": len(p.tasks), "suspended": len(apps.Where(p.arcs, func(x apps.Arc) bool { return x.Suspended })),
	}
}

func (p project) dashboard() apps.Object {
	if !p.Is(p.request.Element("goal"), "Goal") {
		return apps.Object{"goal": nil, "milestones": []any{}}
	}
	return apps.Object{"goal": p.goal(p.request.Element("goal")), "milestones": p.milestones()}
}

func (p project) goal(e apps.ID) apps.Object {
	return p.withCreator(e, apps.Object{
		"goal": e, "title": p.Text(e, "title"), "priority": p.priority(e), "progress": p.progress(e), "links": p.Links(e), "hints": p.Hints(e),
	})
}

// withCreator adds an element's creator to its view, if the scene's release shows that.
func (p project) withCreator(e apps.ID, view apps.Object) apps.Object {
	if p.ShowsGoalCreators() {
		view["creator"] = p.Creator(e)
	}
	return view
}

func (p project) milestones() []apps.Object {
	goal := p.request.Element("goal")
	all := apps.Where(p.All("Milestone"), func(e apps.ID) bool {
		return !p.request.Has("goal") || p.Is(goal) && p.one(e, "part_of", "Goal") == goal
	})
	return p.list(all, func(e apps.ID) apps.Object {
		return p.withCreator(e, apps.Object{"milestone": e, "title": p.Text(e, "title"), "progress": p.progress(e)})
	})
}

func (p project) event(e apps.ID) apps.Object {
	return p.withCreator(e, apps.Object{
		"event": e, "title": p.Text(e, "title"), "start": p.Int(e, "start", 0, lastDay), "status": p.OneOf(e, "status", "planned", "done"),
	})
}

func (p project) resource(e apps.ID) apps.Object {
	view := apps.Object{"resource": e, "name": p.Text(e, "name"), "capacity": p.Int(e, "capacity", 1, 100)}
	return p.withUser(p.withCreator(e, view), "user", e)
}

func (p project) work(tasks []apps.ID) (days int64) {
	for _, t := range tasks {
		days += p.days(t)
	}
	return days
}

func (p project) workLeft(open []apps.ID) (days int64) {
	for _, t := range open {
		days += p.left(t)
	}
	return days
}

func (p project) progress(e apps.ID) apps.Object {
	all := p.within(e)
	open, status, percent := apps.Where(all, p.isOpen), "active", int64(0)
	switch {
	case !slices.ContainsFunc(all, func(t apps.ID) bool { return p.status(t) != "todo" }):
		status = "planned"
	case len(open) == 0:
		status = "done"
	}
	finished := p.work(all) - p.workLeft(open)
	if len(all) > 0 {
		percent = finished * 100 / p.work(all)
	}
	return apps.Object{
		"status": status, "tasks": len(all), "done": len(all) - len(open), "work": p.work(all), "work_done": finished, "percent": percent,
		"deadline": p.deadline(e), "finish": p.end(open), "late": len(open) > 0 && p.deadline(e) != 0 && p.deadline(e) < p.end(open),
	}
}

func (p project) column(task apps.ID) string {
	if p.status(task) == "todo" && p.isPlanned(p.one(task, "scheduled_for", "Event")) {
		return "planned"
	}
	return p.status(task)
}

func (p project) kanban() apps.Object {
	var columns []apps.Object
	scope := p.scope()
	for _, name := range []string{"todo", "planned", "doing", "done"} {
		tasks := apps.Where(scope, func(t apps.ID) bool { return p.column(t) == name })
		// Subtracting 1 makes "no deadline" the largest unsigned number.
		slices.SortStableFunc(tasks, func(a, b apps.ID) int { return cmp.Compare(uint64(p.deadline(a)-1), uint64(p.deadline(b)-1)) })
		slices.SortStableFunc(tasks, func(a, b apps.ID) int { return cmp.Compare(p.priority(b), p.priority(a)) })
		columns = append(columns, apps.Object{"name": name, "count": len(tasks), "cards": p.list(apps.Leading(p.Scene, p.request, tasks), p.card)})
	}
	return apps.Object{"columns": columns}
}

func (p project) card(t apps.ID) apps.Object {
	card := apps.Object{
		"task": t, "title": p.Text(t, "title"), "status": p.status(t), "priority": p.priority(t), "deadline": p.deadline(t),
		"estimate": p.Int(t, "estimate", 0, longestTask), "spent": p.Int(t, "spent", 0, longestTask),
		"not_before": p.notBefore(t), "blocked": p.isOpen(t) && len(p.blockers(t)) > 0,
		"goal": p.SummaryOrNull(p.goalOf(t)), "part_of": p.SummaryOrNull(p.parent(t)),
		"owner": p.SummaryOrNull(p.one(t, "owned_by", "Resource")), "event": p.SummaryOrNull(p.one(t, "scheduled_for", "Event")),
		"links": p.Links(t), "hints": p.Hints(t),
	}
	return p.withUser(p.withCreator(t, card), "assignee", p.one(t, "owned_by", "Resource"))
}

func (p project) timeline() apps.Object {
	open := apps.Where(p.scope(), p.isOpen)
	span := func(t apps.ID) apps.Object {
		return apps.Object{"task": t, "title": p.Text(t, "title"), "start": p.start(t), "finish": p.finish(t)}
	}
	end := p.end(open)
	pathNear := func(got cbor.RawMessage) any {
		var preferred []apps.ID
		var path []apps.Object
		for _, step := range apps.As[[]apps.Values](got) {
			preferred = append(preferred, step.Element("task"))
		}
		for _, t := range p.chainTo(end, open, preferred) {
			path = append(path, span(t))
		}
		return path
	}
	byStart := func(a, b apps.ID) int { return cmp.Compare(p.start(a), p.start(b)) }
	bars := apps.Ranked(open, p.PageLength(p.request, "limit"), byStart, func(t apps.ID) apps.Object {
		bar := span(t)
		bar["slack"], bar["deadline"] = end-p.finish(t)-p.tail(t, open), p.deadline(t)
		bar["late"] = p.deadline(t) != 0 && p.deadline(t) < p.finish(t)
		return bar
	})
	return apps.Object{
		"today": p.request.Int("today"), "finish": end, "critical_path": apps.Choice{Usual: pathNear(nil), Closest: pathNear}, "bars": bars,
		"milestones": p.milestones(), "events": p.list(apps.Where(p.All("Event"), p.isPlanned), p.event),
	}
}

func (p project) diagram() apps.Object {
	var nodes, edges []apps.Object
	inside := apps.Trailing(p.Scene, p.request, p.scope())
	shown := slices.Clone(inside)
	for _, x := range apps.Where(p.arcs, func(x apps.Arc) bool { return slices.Contains(inside, x.From) }) {
		edges = append(edges, apps.Object{"task": x.From, "depends_on": x.To, "suspended": x.Suspended})
		if !slices.Contains(shown, x.To) {
			shown = append(shown, x.To)
		}
	}
	for i, t := range shown {
		nodes = append(nodes, apps.Object{"task": t, "title": p.Text(t, "title"), "status": p.status(t), "layer": p.layer(t), "outside": i >= len(inside)})
	}
	return apps.Object{"nodes": nodes, "edges": edges}
}

// load counts the running tasks of each resource day by day.
func (p project) load() apps.Object {
	return apps.Object{"resources": p.list(p.All("Resource"), func(e apps.ID) apps.Object {
		view, open := p.resource(e), p.openOf(e)
		var days []int64
		running := map[int64]int64{}
		for _, t := range open {
			for day, finish := p.start(t), p.finish(t); day < finish; day++ {
				days = append(days, day)
				running[day]++
			}
		}
		slices.Sort(days)
		var periods []apps.Object
		var peak, overloaded int64
		for _, day := range slices.Compact(days) {
			if running[day] != running[day-1] {
				periods = append(periods, apps.Object{"start": day, "tasks": running[day]})
			}
			periods[len(periods)-1]["finish"] = day + 1
			if peak = max(peak, running[day]); running[day] > p.Int(e, "capacity", 1, 100) {
				overloaded++
			}
		}
		view["tasks"], view["work"], view["peak"] = len(open), p.workLeft(open), peak
		view["overloaded_days"], view["load"] = overloaded, apps.Leading(p.Scene, p.request, periods)
		return view
	})}
}
