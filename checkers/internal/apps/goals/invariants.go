package goals

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/graph/path"
	"gonum.org/v1/gonum/graph/simple"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
)

func invariants() []apps.Invariant {
	of := func(name, statement string, check func(project, apps.Values) string, views ...string) apps.Invariant {
		return apps.Invariant{
			Name: name, Statement: statement, Views: views,
			Check: func(s *apps.Scene, _ string, f, got apps.Values) string { return check(newProject(s, f), got) },
		}
	}
	tasksStay := of("goals-tasks-stay", "A goal has the progress that it would have if no milestone had been deleted.",
		checkTasksStay, "view_goals", "view_progress")
	tasksStay.AddedLater = true
	return []apps.Invariant{
		tasksStay,
		of("goals-acyclic", "The dependencies in force are acyclic, and each suspended one lies on a cycle.", checkAcyclic, "view_dependencies"),
		of("goals-critical-path", "A timeline's finish and critical path are those of gonum's longest path.", checkCriticalPath, "view_timeline"),
		of("goals-load", "The load of a resource adds up to the days that its open tasks still take.", checkLoad, "view_load"),
		of("goals-kanban", "Each task is in exactly one column of the board, which fits its status.", checkKanban, "view_kanban"),
		of("goals-progress", "A goal counts its finished tasks exactly, and is done only when all are.", checkProgress, "view_goals", "view_progress"),
	}
}

func checkAcyclic(p project, got apps.Values) string {
	var shown []apps.Arc
	for _, edge := range got.Maps("edges") {
		shown = append(shown, apps.Arc{From: edge.Element("task"), To: edge.Element("depends_on"), Suspended: edge.Bool("suspended")})
	}
	return apps.CheckAcyclic(shown, p.arcs)
}

// longestPath returns the earliest finish of some open tasks, as a shortest path with negated weights. The weights are small
// integers, so the distances are exact and do not depend on the order of gonum's maps.
func (p project) longestPath(targets []apps.ID, days func(task apps.ID) int64) int64 {
	g, source := simple.NewWeightedDirectedGraph(0, math.Inf(1)), simple.Node(-1)
	g.AddNode(source)
	node := func(task apps.ID) simple.Node { return simple.Node(slices.Index(p.tasks, task)) }
	for _, t := range apps.Where(p.tasks, p.isOpen) {
		g.SetWeightedEdge(g.NewWeightedEdge(source, node(t), -float64(p.release(t)+days(t))))
		for _, blocker := range p.blockers(t) {
			g.SetWeightedEdge(g.NewWeightedEdge(node(blocker), node(t), -float64(days(t))))
		}
	}
	shortest, _ := path.BellmanFordFrom(source, g) // there is no cycle
	finish := p.request.Int("today")
	for _, t := range targets {
		finish = max(finish, int64(-shortest.WeightTo(node(t).ID())))
	}
	return finish
}

func checkCriticalPath(p project, got apps.Values) string {
	open := apps.Where(p.scope(), p.isOpen)
	want := p.longestPath(open, p.left)
	if got.Int("finish") != want {
		return fmt.Sprintf("showed the finish on day %d, but the longest path ends on day %d", got.Int("finish"), want)
	}
	var last apps.ID
	day := p.request.Int("today")
	for i, step := range got.Maps("critical_path") {
		t := step.Element("task")
		if i == 0 {
			day = p.release(t)
		}
		if !p.Is(t, "Task") || !p.isOpen(t) || i > 0 && !apps.Needs(p.arcs, t, last) {
			return fmt.Sprintf("showed a critical path that is no chain of open tasks at task %.6x", t)
		}
		last, day = t, day+p.left(t)
	}
	if day != want || len(open) > 0 && !slices.Contains(open, last) {
		return fmt.Sprintf("showed a critical path that ends on day %d, not with a selected task on day %d", day, want)
	}
	return ""
}

func checkLoad(p project, got apps.Values) string {
	for _, r := range got.Maps("resources") {
		var area int64
		periods, want := r.Maps("load"), p.workLeft(p.openOf(r.Element("resource")))
		for _, period := range periods {
			area += period.Int("tasks") * (period.Int("finish") - period.Int("start"))
		}
		hasAll := len(apps.Leading(p.Scene, p.request, append(periods, nil))) > len(periods) // the limit has room for one more
		if r.Int("work") != want || area > want || hasAll && area != want {
			return fmt.Sprintf("showed a load of %d days for resource %.6x, whose open tasks take %d", area, r.Element("resource"), want)
		}
	}
	return ""
}

func checkKanban(p project, got apps.Values) string {
	var counted int64
	scope, seen := p.scope(), map[apps.ID]bool{}
	for _, column := range got.Maps("columns") {
		counted += column.Int("count")
		for _, card := range column.Maps("cards") {
			t := card.Element("task")
			if seen[t] || !slices.Contains(scope, t) || p.column(t) != column.Text("name") {
				return fmt.Sprintf("showed task %.6x in the column %s, where it does not belong", t, column.Text("name"))
			}
			seen[t] = true
		}
	}
	if counted != int64(len(scope)) {
		return fmt.Sprintf("counted %d tasks on a board that has %d", counted, len(scope))
	}
	return ""
}

func checkProgress(p project, got apps.Values) string {
	for _, goal := range append(got.Maps("goals"), got.Map("goal")) {
		all, shown := p.within(goal.Element("goal")), goal.Map("progress")
		open := len(apps.Where(all, p.isOpen))
		if shown.Int("tasks") != int64(len(all)) || shown.Int("done") != int64(len(all)-open) || shown.Text("status") == "done" && open > 0 {
			return fmt.Sprintf("showed goal %.6x as %s with %d of %d tasks done, but %d of %d are",
				goal.Element("goal"), shown.Text("status"), shown.Int("done"), shown.Int("tasks"), len(all)-open, len(all))
		}
	}
	return ""
}

func checkTasksStay(p project, got apps.Values) string {
	intact := p.IfNotDeleted("Milestone")
	if intact == nil {
		return "" // the checker reports a set that the specs cannot fold
	}
	q := newProject(intact, p.request)
	for _, goal := range append(got.Maps("goals"), got.Map("goal")) {
		all, shown := q.within(goal.Element("goal")), goal.Map("progress")
		if intact != p.Scene && (shown.Int("tasks") != int64(len(all)) || shown.Int("work") != q.work(all)) {
			return fmt.Sprintf("showed goal %.6x with %d tasks of %d days, but without the deletion of a milestone it has %d of %d days",
				goal.Element("goal"), shown.Int("tasks"), shown.Int("work"), len(all), q.work(all))
		}
	}
	return ""
}
