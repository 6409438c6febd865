package goals

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func viewGoals(s *kit.Space, a kit.Args) kit.Object {
	c, suspended := readPlan(s).schedule(a.Int("today")), 0
	for _, arc := range c.Arcs {
		if arc.Suspended {
			suspended++
		}
	}
	return kit.Object{
		"goals":     kit.Each(kit.Trailing(a, s.All(goalType)), func(e op.Element) cbor.RawMessage { return c.goal(s, e) }),
		"events":    events(s, kit.Trailing(a, s.All(eventType))),
		"resources": kit.Each(kit.Trailing(a, s.All(resourceType)), func(e op.Element) kit.Object { return resource(s, e) }),
		"tasks":     len(c.tasks), "suspended": suspended,
	}
}

func viewProgress(s *kit.Space, a kit.Args) kit.Object {
	c := readPlan(s).schedule(a.Int("today"))
	view := kit.Object{"goal": nil, "milestones": c.milestones(s, a)}
	if e := a.Element("goal"); s.TypeOf(e) == goalType {
		view["goal"] = c.goal(s, e)
	}
	return view
}

func (c *schedule) goal(s *kit.Space, e op.Element) cbor.RawMessage {
	progress := c.progress(s, e)
	return kit.CardWith(s, "goal", e, progress, func() kit.Object {
		return withCreator(s, e, kit.Object{
			"goal": e, "title": s.Text(e, "title"), "priority": s.Int(e, "priority", 0, maxPriority), "progress": progress,
			"links": s.Links(e), "hints": s.Hints(e),
		})
	})
}

// withCreator adds an element's creator to its view, so that a client can offer only the changes that its user may make.
func withCreator(s *kit.Space, e op.Element, view kit.Object) kit.Object {
	if feature.GoalCreators.InSchema(s.Schema()) {
		view["creator"] = s.Creator(e)
	}
	return view
}

// milestones shows those of the goal that a view names, or all if it names none.
func (c *schedule) milestones(s *kit.Space, a kit.Args) []kit.Object {
	all := slices.DeleteFunc(s.All(milestoneType), func(e op.Element) bool {
		goal, found := s.Target(e, kit.PartOf, goalType)
		return a.Has("goal") && (!found || goal != a.Element("goal"))
	})
	return kit.Each(kit.Trailing(a, all), func(e op.Element) kit.Object {
		return withCreator(s, e, kit.Object{"milestone": e, "title": s.Text(e, "title"), "progress": c.progress(s, e)})
	})
}

type progressCard struct {
	Status   string `cbor:"status"`
	Tasks    int    `cbor:"tasks"`
	Done     int    `cbor:"done"`
	Work     int64  `cbor:"work"`
	WorkDone int64  `cbor:"work_done"`
	Percent  int64  `cbor:"percent"`
	Deadline int64  `cbor:"deadline"`
	Finish   int64  `cbor:"finish"`
	Late     bool   `cbor:"late"`
}

// progress sums up the tasks of a goal or a milestone.
func (c *schedule) progress(s *kit.Space, e op.Element) progressCard {
	parts, status, finished := c.parts[e], planned, 0
	var work, workDone int64
	for _, i := range parts {
		t := c.tasks[i]
		if work += t.days(); t.status != todo {
			status = active
		}
		if t.status == done {
			finished, workDone = finished+1, workDone+t.days()
		} else {
			workDone += t.progress
		}
	}
	if finished > 0 && finished == len(parts) {
		status = done
	}
	deadline, finish := s.Int(e, "deadline", 0, maxDate), c.end(parts)
	return progressCard{
		Status: status, Tasks: len(parts), Done: finished, Work: work, WorkDone: workDone, Percent: 100 * workDone / max(work, 1),
		Deadline: deadline, Finish: finish, Late: finished < len(parts) && misses(finish, deadline),
	}
}

func misses(finish, deadline int64) bool { return deadline > 0 && finish > deadline }

func events(s *kit.Space, some []op.Element) []any {
	return kit.Each(some, func(e op.Element) any {
		return s.Card("event", e, func() kit.Object {
			return withCreator(s, e, kit.Object{
				"event": e, "title": s.Text(e, "title"), "start": s.Int(e, "start", 0, maxDate), "status": s.OneOf(e, "status", planned, done),
			})
		})
	})
}

func resource(s *kit.Space, e op.Element) kit.Object {
	view := kit.Object{"resource": e, "name": s.Text(e, "name"), "capacity": capacity(s, e)}
	return withUser(s, withCreator(s, e, view), "user", e)
}

func capacity(s *kit.Space, e op.Element) int64 { return s.Int(e, "capacity", 1, maxCapacity) }

func viewLoad(s *kit.Space, a kit.Args) kit.Object {
	c := readPlan(s).schedule(a.Int("today"))
	return kit.Object{"resources": kit.Each(kit.Trailing(a, s.All(resourceType)), func(e op.Element) kit.Object {
		open, view, limit := c.open(c.owned[e]), resource(s, e), capacity(s, e)
		load := c.load(open)
		var work, peak, overloaded int64
		for _, p := range load {
			if work, peak = work+p.Tasks*(p.Finish-p.Start), max(peak, p.Tasks); p.Tasks > limit {
				overloaded += p.Finish - p.Start
			}
		}
		view["tasks"], view["work"], view["peak"] = len(open), work, peak
		view["overloaded_days"], view["load"] = overloaded, kit.Leading(a, load)
		return view
	})}
}
