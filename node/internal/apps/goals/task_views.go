package goals

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func viewKanban(s *kit.Space, a kit.Args) kit.Object {
	p, columns := readPlan(s), map[string][]int{}
	for _, i := range p.selected(a) {
		name := p.tasks[i].status
		if name == todo && p.tasks[i].waits {
			name = planned
		}
		columns[name] = append(columns[name], i)
	}
	return kit.Object{"columns": kit.Each([]string{todo, planned, doing, done}, func(name string) kit.Object {
		column := columns[name]
		slices.SortFunc(column, func(i, j int) int {
			x, y := p.tasks[i], p.tasks[j]
			return cmp.Or(cmp.Compare(y.priority, x.priority), cmp.Compare(cmp.Or(x.deadline, maxDate+1), cmp.Or(y.deadline, maxDate+1)), i-j)
		})
		cards := kit.Each(kit.Leading(a, column), func(i int) any {
			return card(s, p.Vertices[i], p.tasks[i].open() && len(p.open(p.Needs[i])) > 0)
		})
		return kit.Object{"name": name, "count": len(column), "cards": cards}
	})}
}

// card shows a task. Whether it is blocked is part of the memo's name, so that a card does not depend on the whole plan.
func card(s *kit.Space, e op.Element, blocked bool) any {
	return s.Card("card, blocked: "+strconv.FormatBool(blocked), e, func() kit.Object {
		t := readTask(s, e)
		view := kit.Object{
			"task": e, "title": t.title, "status": t.status, "priority": t.priority, "deadline": t.deadline, "estimate": t.estimate,
			"spent": s.Int(e, "spent", 0, maxDays), "not_before": t.notBefore, "blocked": blocked,
			"goal": s.SummaryOrNull(t.goal), "part_of": s.SummaryOrNull(t.parent), "owner": s.SummaryOrNull(t.owner), "event": s.SummaryOrNull(t.event),
			"links": s.Links(e), "hints": s.Hints(e),
		}
		return withUser(s, withCreator(s, e, view), "assignee", t.owner)
	})
}

func viewTimeline(s *kit.Space, a kit.Args) kit.Object {
	c := readPlan(s).schedule(a.Int("today"))
	open := c.open(c.selected(a))
	span := func(i int) kit.Object {
		return kit.Object{"task": c.Vertices[i], "title": c.tasks[i].title, "start": c.start[i], "finish": c.finish[i]}
	}
	path, latest := c.criticalPath(open), c.latestFinish(open)
	slices.SortFunc(open, func(i, j int) int { return cmp.Or(cmp.Compare(c.start[i], c.start[j]), i-j) })
	bars := kit.Each(kit.Leading(a, open), func(i int) kit.Object {
		bar, deadline := span(i), c.tasks[i].deadline
		bar["slack"], bar["deadline"], bar["late"] = latest[i]-c.finish[i], deadline, misses(c.finish[i], deadline)
		return bar
	})
	coming := slices.DeleteFunc(s.All(eventType), func(e op.Element) bool { return !isPlanned(s, e) })
	return kit.Object{
		"today": c.today, "finish": c.end(open), "critical_path": kit.Each(path, span), "bars": bars,
		"milestones": c.milestones(s, a), "events": events(s, kit.Trailing(a, coming)),
	}
}

func viewDependencies(s *kit.Space, a kit.Args) kit.Object {
	p := readPlan(s)
	layer := make([]int, len(p.tasks))
	for _, i := range p.Order {
		for _, needed := range p.Needs[i] {
			layer[i] = max(layer[i], layer[needed]+1)
		}
	}
	var nodes, edges []kit.Object
	inside, shown := map[int]bool{}, map[int]bool{}
	show := func(i int) {
		if t := p.tasks[i]; !shown[i] {
			shown[i] = true
			nodes = append(nodes, kit.Object{"task": t.id, "title": t.title, "status": t.status, "layer": layer[i], "outside": !inside[i]})
		}
	}
	for _, i := range kit.Trailing(a, p.selected(a)) {
		inside[i] = true
		show(i)
	}
	for _, arc := range p.Arcs {
		if inside[arc.From] {
			show(arc.To)
			edges = append(edges, kit.Object{"task": p.Vertices[arc.From], dependsOn: p.Vertices[arc.To], "suspended": arc.Suspended})
		}
	}
	return kit.Object{"nodes": nodes, "edges": edges}
}
