package goals

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// project answers questions about the tasks of a scene from their definitions, by recursion and search.
type project struct {
	*apps.Scene
	request apps.Values
	tasks   []apps.ID
	arcs    []apps.Arc

	starts, tails, layers map[apps.ID]int64     // results so far
	parts                 map[apps.ID][]apps.ID // see within
}

func newProject(s *apps.Scene, f apps.Values) project {
	tasks := s.All("Task")
	p := project{s, f, tasks, s.Arcs(tasks, "depends_on"), map[apps.ID]int64{}, map[apps.ID]int64{}, map[apps.ID]int64{}, map[apps.ID][]apps.ID{}}
	for _, t := range tasks {
		for _, whole := range slices.Compact([]apps.ID{p.parent(t), p.goalOf(t)}) {
			p.parts[whole] = append(p.parts[whole], t)
		}
	}
	return p
}

func render(view func(project) apps.Object) func(*apps.Scene, apps.Values) apps.Object {
	return func(s *apps.Scene, f apps.Values) apps.Object { return view(newProject(s, f)) }
}

func (p project) status(task apps.ID) string { return p.OneOf(task, "status", "todo", "doing", "done") }
func (p project) isOpen(task apps.ID) bool   { return p.status(task) != "done" }
func (p project) days(task apps.ID) int64    { return p.Int(task, "estimate", 1, longestTask) }
func (p project) deadline(e apps.ID) int64   { return p.Int(e, "deadline", 0, lastDay) }
func (p project) priority(e apps.ID) int64   { return p.Int(e, "priority", 0, 3) }

// left returns the days that an open task still takes: under charter version 3 those that were not spent, and at least one.
func (p project) left(task apps.ID) int64 {
	if !feature.DaysSpent.InCharter(p.Graph.Set.CharterVersion()) {
		return p.days(task)
	}
	return max(1, p.days(task)-p.Int(task, "spent", 0, longestTask))
}

// one returns the target that counts, or the zero id.
func (p project) one(e apps.ID, relation string, types ...string) (target apps.ID) {
	for _, r := range p.Graph.ByTime(p.Out(e, relation, types...)) {
		target = p.Graph.Target(r)
	}
	return target
}

// parent returns a task's goal or milestone. The goal of a deleted milestone stands in for it.
func (p project) parent(task apps.ID) (parent apps.ID) {
	for _, r := range p.Graph.ByTime(placements(p.Scene, task)) {
		parent = p.Graph.Target(r)
	}
	if p.DeletedType(parent) == "Milestone" {
		return p.one(parent, "part_of", "Goal")
	}
	return parent
}

// placements returns a task's relations to goals and milestones. From schema 5 on, deleted milestones count.
func placements(s *apps.Scene, task apps.ID) []apps.ID {
	return apps.Where(s.AllOut(task, "part_of"), func(r apps.ID) bool {
		to := s.Graph.Target(r)
		return s.Is(to, "Goal", "Milestone") || s.DeletedType(to) == "Milestone" && s.Schema() >= apps.PromiseSchema
	})
}

func (p project) goalOf(task apps.ID) apps.ID {
	if parent := p.parent(task); !p.Is(parent, "Milestone") {
		return parent
	}
	return p.one(p.parent(task), "part_of", "Goal")
}

// within returns the tasks of a goal or a milestone.
func (p project) within(e apps.ID) []apps.ID {
	if !p.Is(e) {
		return nil
	}
	return slices.Clone(p.parts[e])
}

// scope returns the tasks that the request is about.
func (p project) scope() []apps.ID {
	if !p.request.Has("goal") {
		return p.tasks
	}
	return p.within(p.request.Element("goal"))
}

// openOf returns the open tasks of a resource.
func (p project) openOf(resource apps.ID) []apps.ID {
	return apps.Where(p.tasks, func(t apps.ID) bool { return p.isOpen(t) && p.one(t, "owned_by", "Resource") == resource })
}

func (p project) isPlanned(event apps.ID) bool {
	return p.Is(event) && p.Text(event, "status") != "done"
}

// notBefore returns the start of the planned event that a task waits for, or 0.
func (p project) notBefore(task apps.ID) int64 {
	if event := p.one(task, "scheduled_for", "Event"); p.isPlanned(event) {
		return p.Int(event, "start", 0, lastDay)
	}
	return 0
}

// release returns the first day on which a task could start without its dependencies.
func (p project) release(task apps.ID) int64 { return max(p.request.Int("today"), p.notBefore(task)) }

// blockers returns the open tasks that a task depends on, oldest first.
func (p project) blockers(task apps.ID) (all []apps.ID) {
	for _, x := range p.arcs {
		if x.From == task && !x.Suspended && p.isOpen(x.To) {
			all = append(all, x.To)
		}
	}
	slices.SortFunc(all, p.CompareAge)
	return all
}

func (p project) start(task apps.ID) int64 {
	if _, known := p.starts[task]; !known {
		p.starts[task] = max(p.release(task), p.end(p.blockers(task)))
	}
	return p.starts[task]
}

func (p project) finish(task apps.ID) int64 { return p.start(task) + p.left(task) }

// end returns the latest finish among the open ones of some tasks, or else today.
func (p project) end(tasks []apps.ID) int64 {
	end := p.request.Int("today")
	for _, t := range apps.Where(tasks, p.isOpen) {
		end = max(end, p.finish(t))
	}
	return end
}

// tail returns the longest chain of work that follows a task and ends in the scope, or -1 if none ends there.
func (p project) tail(task apps.ID, scope []apps.ID) int64 {
	if longest, known := p.tails[task]; known {
		return longest
	}
	longest := int64(-1)
	if slices.Contains(scope, task) {
		longest = 0
	}
	for _, x := range p.arcs {
		if x.To == task && !x.Suspended && p.isOpen(x.From) && p.tail(x.From, scope) >= 0 {
			longest = max(longest, p.left(x.From)+p.tail(x.From, scope))
		}
	}
	p.tails[task] = longest
	return longest
}

// chainTo returns a critical path that ends on a day with one of some open tasks. Where several tasks would do, it takes a
// preferred one, or else the first.
func (p project) chainTo(day int64, tasks, preferred []apps.ID) []apps.ID {
	ending := apps.Where(tasks, func(t apps.ID) bool { return p.finish(t) == day })
	if len(ending) == 0 {
		return nil
	}
	t := ending[max(0, slices.IndexFunc(ending, func(t apps.ID) bool { return slices.Contains(preferred, t) }))]
	return append(p.chainTo(p.start(t), p.blockers(t), preferred), t)
}

func (p project) layer(task apps.ID) int64 {
	if _, known := p.layers[task]; !known {
		var layer int64
		for _, x := range p.arcs {
			if x.From == task && !x.Suspended {
				layer = max(layer, 1+p.layer(x.To))
			}
		}
		p.layers[task] = layer
	}
	return p.layers[task]
}
