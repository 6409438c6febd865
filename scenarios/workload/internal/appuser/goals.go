package appuser

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	dependencyCyclesDenied = "dependencies denied for closing a cycle"
	suspendedSeen          = "plans seen with a suspended dependency"
	forecastsPosted        = "forecasts posted"
)

// goalsRoutine plans projects, works through their boards, and reacts to cycles, delays and overloads.
func goalsRoutine() Routine {
	return Routine{
		App: "goals", Claims: []string{dependencyCyclesDenied, suspendedSeen}, AgentClaims: []string{forecastsPosted},
		New: func() func(*Session) { return new(planner).move },
	}
}

// planner is a user of Goals.
type planner struct {
	*Session
	founded, forecast bool
	overview, goal    View // of the current move
}

// planningDay is the day on which all planners look at their plans.
const planningDay = 3

func (p *planner) move(s *Session) {
	p.Session = s
	overviewOf(s)("view_goals", Fields{"limit": 12, "today": planningDay}, func(v View) {
		if v.Int("suspended") > 0 {
			s.Count(suspendedSeen)
		}
		goal, found := Pick(s, slices.DeleteFunc(v.Maps("goals"), func(g View) bool { return g.Map("progress").Int("tasks") == 0 }))
		if !found || !p.founded && (s.First || s.Byzantine) {
			p.found()
			return
		}
		if s.Agents && !p.forecast {
			p.forecast = true
			s.RunAgent("forecast", Fields{"goal": goal.Bytes("goal"), "today": planningDay}, func(View) { s.Count(forecastsPosted) })
		}
		m := &planner{Session: s, overview: v, goal: goal} // the next move may begin before this one has its replies
		act, _ := Pick(s, []func(){m.add, m.work, m.work, m.work, m.connect, m.connect, m.expedite, m.balance, m.review, m.administer})
		act()
	})
}

// overviewOf returns how a user gets an overview. Few keep it open, since it changes with almost every write.
func overviewOf(s *Session) func(do string, fields Fields, then func(View)) {
	if s.First || s.Agents {
		return s.Watch
	}
	return s.Read
}

func (p *planner) roll(n int) int { return p.Rand().IntN(n) }

func (p *planner) newTask(parent []byte, then func([]byte)) {
	verb, _ := Pick(p.Session, []string{"Design", "Build", "Test", "Document"})
	noun, _ := Pick(p.Session, []string{"the importer", "the search page", "the mobile client"})
	p.Write("create_task", Fields{
		"title": verb + " " + noun + p.Canary(), "part_of": parent, "estimate": p.roll(6), "priority": p.roll(4), "deadline": 6 * p.roll(3),
	}, then)
}

// depend adds a dependency, and counts its denial for closing a cycle.
func (p *planner) depend(task, on []byte, then func()) {
	p.Request("add_dependency", Fields{"task": task, "depends_on": on}, func(r *step.Reply) bool {
		if r.Status == step.Accepted && then != nil {
			then()
		} else if Decode(r.Body).Text("code") == string(step.DenyAppRule) {
			p.Count(dependencyCyclesDenied)
		}
		return true
	})
}

// found starts a project with an element and a relation of each type.
func (p *planner) found() {
	p.founded = true
	p.Write("create_goal", Fields{"title": "Launch" + p.Canary(), "deadline": 10 + p.roll(20)}, func(goal []byte) {
		p.Write("create_milestone", Fields{"goal": goal, "title": "Beta" + p.Canary(), "deadline": 9}, func(milestone []byte) {
			p.newTask(milestone, func(first []byte) {
				p.newTask(milestone, func(second []byte) {
					p.staff(first, second)
					p.depend(second, first, func() { p.depend(first, second, nil) })
					p.newTask(goal, func(third []byte) {
						// As from two windows: the node decides both before either is on its disk.
						p.depend(third, second, nil)
						p.depend(second, third, nil)
					})
				})
			})
		})
	})
}

// staff gives two tasks a new resource, and the first an event.
func (p *planner) staff(first, second []byte) {
	p.Write("create_resource", Fields{"name": "Team" + p.Canary(), "capacity": 1 + p.roll(2)}, func(resource []byte) {
		p.Write("assign_task", Fields{"task": first, "resource": resource}, nil)
		p.Write("assign_task", Fields{"task": second, "resource": resource}, nil)
	})
	p.Write("create_event", Fields{"title": "Kickoff" + p.Canary(), "start": 2 + p.roll(8)}, func(event []byte) {
		p.Write("schedule_task", Fields{"task": first, "event": event}, nil)
	})
}

// scope returns the fields of a view of the goal, or sometimes of a short one of all tasks.
func (p *planner) scope() Fields {
	if p.roll(4) == 0 {
		return Fields{"limit": 6}
	}
	return Fields{"goal": p.goal.Bytes("goal"), "limit": 20}
}

// attach sets a task's resource or event to a random one, or sometimes clears it.
func (p *planner) attach(do string, task []byte, field string) {
	fields := Fields{"task": task}
	if other, found := Pick(p.Session, p.overview.Maps(field+"s")); found && p.roll(5) > 0 {
		fields[field] = other.Bytes(field)
	}
	p.Write(do, fields, nil)
}

func (p *planner) add() {
	p.newTask(p.goal.Bytes("goal"), func(task []byte) {
		p.attach("assign_task", task, "resource")
		p.Link(task, "discussed in", "Message", "Channel", "Document")
	})
}

// work advances a card of the board, or changes it.
func (p *planner) work() {
	p.Watch("view_kanban", p.scope(), func(v View) {
		var cards []View
		for _, column := range v.Maps("columns") {
			cards = append(cards, column.Maps("cards")...)
		}
		card, found := Pick(p.Session, cards)
		if !found {
			return
		}
		switch task, choice := card.Bytes("task"), p.roll(10); {
		case choice == 0:
			p.Write("delete_task", Fields{"task": task}, nil)
		case choice == 1:
			other, _ := Pick(p.Session, p.overview.Maps("goals"))
			p.Write("move_task", Fields{"task": task, "part_of": other.Bytes("goal")}, nil)
		case choice == 2:
			p.attach("schedule_task", task, "event")
		case choice == 3 || card.Map("owner") == nil:
			p.attach("assign_task", task, "resource")
		case card.Text("status") == "doing":
			p.Write("update_task", Fields{"task": task, "status": "done", "spent": card.Int("estimate") + p.roll(3)}, nil)
		case card.Text("status") == "done":
			p.Write("update_task", Fields{"task": task, "status": "todo"}, nil)
		case card.Bool("blocked"):
			p.Write("update_task", Fields{"task": task, "estimate": 1 + p.roll(8)}, nil)
		default:
			p.Write("update_task", Fields{"task": task, "status": "doing"}, nil)
		}
	})
}

// connect edits the dependency diagram, without looking out for cycles.
func (p *planner) connect() {
	p.Watch("view_dependencies", p.scope(), func(v View) {
		a, found := Pick(p.Session, v.Maps("nodes"))
		b, _ := Pick(p.Session, v.Maps("nodes"))
		edge, connected := Pick(p.Session, v.Maps("edges"))
		switch choice := p.roll(8); {
		case connected && (choice == 0 || choice == 1 && edge.Bool("suspended")):
			p.Write("remove_dependency", Fields{"task": edge.Bytes("task"), "depends_on": edge.Bytes("depends_on")}, nil)
		case found && choice == 2:
			p.Find(func(other []byte) { p.depend(a.Bytes("task"), other, nil) }, "Task")
		case found:
			p.depend(a.Bytes("task"), b.Bytes("task"), nil)
		}
	})
}

// expedite raises the priority of a task on the critical path, and moves its deadline.
func (p *planner) expedite() {
	fields := p.scope()
	fields["today"] = planningDay
	p.Watch("view_timeline", fields, func(v View) {
		if bar, found := Pick(p.Session, v.Maps("critical_path")); found {
			p.Write("update_task", Fields{"task": bar.Bytes("task"), "priority": 3, "deadline": bar.Int("finish") - p.roll(2)}, nil)
		}
	})
}

// balance gives an overloaded resource the capacity that it needs.
func (p *planner) balance() {
	p.Watch("view_load", Fields{"today": planningDay, "limit": 12}, func(v View) {
		if r, found := Pick(p.Session, v.Maps("resources")); found && r.Int("overloaded_days") > 0 {
			p.Write("update_resource", Fields{"resource": r.Bytes("resource"), "capacity": min(r.Int("peak"), 100)}, nil)
		}
	})
}

// review moves the deadlines that the dashboard shows to be missed.
func (p *planner) review() {
	goal := p.goal.Bytes("goal")
	p.Read("view_progress", Fields{"goal": goal, "today": planningDay}, func(v View) {
		if progress := v.Map("goal").Map("progress"); progress.Bool("late") {
			p.Write("update_goal", Fields{"goal": goal, "deadline": progress.Int("finish")}, nil)
		}
		switch m, found := Pick(p.Session, v.Maps("milestones")); {
		case !found:
		case m.Map("progress").Bool("late"):
			p.Write("update_milestone", Fields{"milestone": m.Bytes("milestone"), "deadline": m.Map("progress").Int("finish")}, nil)
		default:
			p.newTask(m.Bytes("milestone"), nil)
		}
	})
}

// administer holds events and deletes things. Most of that is denied, unless the user is their creator or an admin.
func (p *planner) administer() {
	event, planned := Pick(p.Session, p.overview.Maps("events"))
	switch choice := p.roll(8); {
	case choice < 4:
		kind := [][2]string{{"goal", "Goal"}, {"milestone", "Milestone"}, {"event", "Event"}, {"resource", "Resource"}}[choice]
		p.Find(func(e []byte) { p.Write("delete_"+kind[0], Fields{kind[0]: e}, nil) }, kind[1])
	case choice < 7 && planned:
		p.Write("update_event", Fields{"event": event.Bytes("event"), "status": "done"}, nil)
	default:
		p.found()
	}
}
