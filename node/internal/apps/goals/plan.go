package goals

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// task is what the graph says of one task. An element that it lacks is zero.
type task struct {
	id                           op.Element
	title, status                string
	priority, deadline, estimate int64
	progress                     int64 // the days of its estimate that were spent, from op.CharterV3 on. An open task always has a day left
	parent, goal, owner, event   op.Element
	waits                        bool  // for a planned event
	notBefore                    int64 // the start of that event
}

func (t *task) open() bool { return t.status != done }

// days returns how long the task takes. One without an estimate still takes a day.
func (t *task) days() int64 { return max(t.estimate, 1) }

// left returns how long an open task still takes.
func (t *task) left() int64 { return t.days() - t.progress }

func readTask(s *kit.Space, e op.Element) *task {
	return kit.Memo(s, "task", e, func() *task {
		t := &task{
			id: e, title: s.Text(e, "title"), status: s.OneOf(e, "status", todo, doing, done), deadline: s.Int(e, "deadline", 0, maxDate),
			priority: s.Int(e, "priority", 0, maxPriority), estimate: s.Int(e, "estimate", 0, maxDays),
		}
		if feature.DaysSpent.InCharter(s.CharterVersion()) {
			t.progress = s.Int(e, "spent", 0, t.days()-1)
		}
		t.parent = parentOf(s, e)
		if t.goal = t.parent; s.TypeOf(t.parent) == milestoneType {
			t.goal, _ = s.Target(t.parent, kit.PartOf, goalType)
		}
		t.owner, _ = s.LatestTarget(s.Out(e, ownedBy, resourceType))
		if event, scheduled := s.LatestTarget(s.Out(e, scheduledFor, eventType)); scheduled {
			if t.event, t.waits = event, isPlanned(s, event); t.waits {
				t.notBefore = s.Int(event, "start", 0, maxDate)
			}
		}
		return t
	})
}

// placements returns a task's relations to goals and milestones. From kit.PromiseSchema on, deleted milestones count.
func placements(s *kit.Space, task op.Element) []kit.Edge {
	return slices.DeleteFunc(s.AllOut(task, kit.PartOf), func(x kit.Edge) bool {
		kind := s.TypeOf(x.Vertex)
		deleted := s.WasA(x.Vertex, milestoneType) && s.Schema() >= kit.PromiseSchema
		return kind != goalType && kind != milestoneType && !deleted
	})
}

// parentOf returns a task's goal or milestone, or zero. The tasks of a deleted milestone stay in its goal, also those that
// were added concurrently.
func parentOf(s *kit.Space, task op.Element) op.Element {
	parent, _ := s.LatestTarget(placements(s, task))
	if s.WasA(parent, milestoneType) {
		parent, _ = s.Target(parent, kit.PartOf, goalType)
	}
	return parent
}

func isPlanned(s *kit.Space, event op.Element) bool {
	return s.OneOf(event, "status", planned, done) == planned
}

// plan is the index of a space's tasks, which are numbered in order of creation.
type plan struct {
	*kit.DAG
	tasks []*task
	all   []int
	parts map[op.Element][]int // of each goal and milestone
	owned map[op.Element][]int // by each resource
}

func readPlan(s *kit.Space) *plan {
	return kit.Memo(s, "plan", op.Element{}, func() *plan {
		dependencies := kit.Memo(s, "dependencies", op.Element{}, func() *kit.DAG { return s.DAG(s.All(taskType), dependsOn) })
		p := &plan{DAG: dependencies, parts: map[op.Element][]int{}, owned: map[op.Element][]int{}}
		p.tasks = make([]*task, 0, len(p.Vertices))
		p.all = make([]int, 0, len(p.Vertices))
		for i, e := range p.Vertices {
			t := readTask(s, e)
			p.tasks, p.all = append(p.tasks, t), append(p.all, i)
			p.owned[t.owner], p.parts[t.parent] = append(p.owned[t.owner], i), append(p.parts[t.parent], i)
			if t.goal != t.parent {
				p.parts[t.goal] = append(p.parts[t.goal], i)
			}
		}
		delete(p.parts, op.Element{})
		return p
	})
}

// selected returns the tasks that a view's field "goal" selects.
func (p *plan) selected(a kit.Args) []int {
	if a.Has("goal") {
		return p.parts[a.Element("goal")]
	}
	return p.all
}

// open returns a new list of those of some tasks that are not done.
func (p *plan) open(some []int) (open []int) {
	for _, i := range some {
		if p.tasks[i].open() {
			open = append(open, i)
		}
	}
	return open
}
