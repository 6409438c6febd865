package appview

import (
	"cmp"
	"fmt"
	"slices"
)

func goalsApp() app {
	return app{
		name: "goals", title: "Goals", overview: "view_goals", page: goalsPage,
		views: map[string]string{"view_progress": "goal", "view_kanban": "goal", "view_timeline": "goal", "view_dependencies": "goal"},
	}
}

// goalsPage shows the tasks of a goal or a milestone, of the goal of a task, or else all tasks.
func goalsPage(r *Replica, p *Page, e element) {
	all := r.view("view_goals")
	p.View, p.Title = all, "All tasks"
	p.Summary = fmt.Sprintf("%s, %s, %s, %s", counted(all, "goals", "goal"), counted(all, "tasks", "task"), counted(all, "events", "event"),
		counted(all, "resources", "resource"))
	goal := r.nearest(e, "->part_of", "Goal", "")
	if e.kind == "Task" {
		goal = r.goalOf(e.id)
	}
	p.Nav = []Block{
		{Style: asMenu, Cards: []Card{{To: Place{App: "goals"}, Title: "All tasks", Current: goal == ""}}},
		list("Goals", asMenu, "No goals yet.", all.list("goals"), func(v Value) Card {
			return withProgress(entry("goals", v.id("goal"), v.text("title"), goal), v.get("progress"))
		}),
	}
	var scope []any
	if goal != "" {
		scope = []any{"goal", raw(goal)}
		r.goal(p, goal)
	}
	if e.kind == "Milestone" {
		scope, p.Title = []any{"goal", raw(e.id)}, p.Title+" › "+target(r.summary(e.id)).Text
	}
	timeline := r.view("view_timeline", scope...)
	var critical []string
	for _, task := range timeline.list("critical_path") {
		critical = append(critical, task.id("task"))
	}
	p.Facts = append(p.Facts, tags(when(len(critical) > 0, neutral, "finishes on day %d", timeline.int("finish")),
		when(len(critical) > 0, bad, "critical path: %s", counted(timeline, "critical_path", "task")))...)
	p.Main = append(p.Main, r.board(r.view("view_kanban", scope...), critical), schedule(timeline, critical),
		dependencies(r.view("view_dependencies", scope...), critical), load(r.view("view_load")))
}

// goalOf returns the goal that the board shows for a task, or "". The board settles concurrent moves, which a query would not.
func (r *Replica) goalOf(task string) string {
	for _, column := range r.view("view_kanban", "limit", 1000).list("columns") {
		for _, card := range column.list("cards") {
			if card.id("task") == task {
				return card.get("goal").id("element")
			}
		}
	}
	return ""
}

// goal shows a goal's own progress, milestones, hints and links.
func (r *Replica) goal(p *Page, id string) {
	p.View = r.view("view_progress", "goal", raw(id))
	goal := p.View.get("goal")
	state := goal.get("progress")
	p.Title = title(goal.text("title"))
	p.Facts = tags(Span{Text: state.text("status"), Tone: statusTone(state.text("status"))}, priority(goal), deadline(state))
	p.Nav = append(p.Nav, list("Milestones", asMenu, "", p.View.list("milestones"), func(v Value) Card {
		return withProgress(entry("goals", v.id("milestone"), v.text("title"), p.Selected), v.get("progress"))
	}))
	p.Main = []Block{r.annotations(goal)}
}

func withProgress(c Card, v Value) Card {
	c.Progress = &Progress{int(min(max(v.int("percent"), 0), 100)), fmt.Sprintf("%d of %s", v.int("done"), counted(v, "tasks", "task"))}
	c.Tags = tags(when(v.is("late"), warning, "late"))
	return c
}

func statusTone(status string) Tone {
	return cmp.Or(map[string]Tone{"doing": active, "active": active, "done": good}[status], neutral)
}

func priority(v Value) Span {
	if n := v.int("priority"); n >= 3 {
		return Span{Text: "urgent", Tone: warning}
	}
	return when(v.int("priority") > 0, neutral, "priority %d", v.int("priority"))
}

func deadline(v Value) Span {
	return when(v.int("deadline") > 0, neutral, "due day %d", v.int("deadline"))
}

func (r *Replica) board(kanban Value, critical []string) Block {
	b := Block{Title: "Board"}
	names := map[string]string{"todo": "To do", "planned": "Planned", "doing": "Doing", "done": "Done"}
	for _, v := range first(kanban.list("columns")) {
		column := list(cmp.Or(names[v.text("name")], title(v.text("name"))), asCards, "", v.list("cards"), func(task Value) Card {
			c := entry("goals", task.id("task"), task.text("title"), "")
			if slices.Contains(critical, c.ID) {
				c.Tone = bad
			}
			c.Tags = tags(when(c.Tone == bad, bad, "critical"), when(task.is("blocked"), warning, "blocked"), priority(task),
				when(task.int("estimate") > 0, neutral, "%s", counted(task, "estimate", "day")), deadline(task))
			for _, key := range []string{"owner", "event"} {
				if !task.get(key).isNull() {
					c.Tags = append(c.Tags, tags(target(task.get(key)))...)
				}
			}
			return r.annotated(c, task)
		})
		column.More = max(v.count("count")-len(column.Cards), 0)
		b.Columns = append(b.Columns, column)
	}
	return b
}

func goalsLink(v Value, key string) Span {
	return Span{Text: title(v.text("title")), To: Place{"goals", v.id(key)}}
}

func schedule(v Value, critical []string) Block {
	t := &Timeline{Unit: "day"}
	for _, task := range first(v.list("bars")) {
		b := Bar{goalsLink(task, "task"), task.int("start"), task.int("finish"), fmt.Sprint("slack ", task.int("slack")), active}
		if slices.Contains(critical, task.id("task")) {
			b.Note, b.Tone = "critical", bad
		}
		b.Note = joined(b.Note, when(task.is("late"), warning, "late, due day %d", task.int("deadline")).Text)
		t.Bars = append(t.Bars, b)
	}
	for _, m := range first(v.list("milestones")) {
		day := m.get("progress").int("finish")
		t.Bars = append(t.Bars, Bar{goalsLink(m, "milestone"), day, day, "milestone", good})
	}
	for _, event := range first(v.list("events")) {
		t.Bars = append(t.Bars, Bar{goalsLink(event, "event"), event.int("start"), event.int("start"), "event", warning})
	}
	if len(t.Bars) == 0 {
		t = nil
	}
	return Block{Title: "Timeline", Empty: "No open tasks.", Timeline: t}
}

// dependencies maps the tasks that have a dependency or a dependant.
func dependencies(v Value, critical []string) Block {
	g := &Graph{Legend: "An arrow leads from a task to one that waits for it. Red is the critical path. A dashed one would close a cycle, and is suspended."}
	connected := map[string]bool{}
	for _, x := range v.list("edges") {
		e := Edge{From: x.id("depends_on"), To: x.id("task"), Tone: neutral}
		if i := slices.Index(critical, e.From); x.is("suspended") {
			e.Label, e.Tone = "suspended", warning
		} else if i >= 0 && slices.Index(critical, e.To) == i+1 {
			e.Tone = bad
		}
		g.Edges, connected[e.From], connected[e.To] = append(g.Edges, e), true, true
	}
	for _, task := range first(v.list("nodes")) {
		id, status := task.id("task"), task.text("status")
		x := Vertex{id, goalsLink(task, "task"), joined(status, when(task.is("outside"), neutral, "elsewhere").Text), statusTone(status)}
		if slices.Contains(critical, id) {
			x.Note, x.Tone = joined(x.Note, "critical"), bad
		}
		if connected[id] {
			g.Vertices = append(g.Vertices, x)
		}
	}
	if len(g.Vertices) == 0 {
		g = nil
	}
	return Block{Title: "Dependencies", Empty: "No dependencies.", Graph: g}
}

func load(v Value) Block {
	head := []string{"resource", "capacity", "open tasks", "days of work", "peak", "overloaded"}
	return table("Load of all goals", "", head, v.list("resources"), func(x Value) []Span {
		over := plain("no")
		if x.int("overloaded_days") > 0 {
			over = Span{Text: counted(x, "overloaded_days", "day"), Tone: warning}
		}
		name := Span{Text: title(x.text("name")), To: Place{"goals", x.id("resource")}}
		return []Span{name, number(x.int("capacity")), number(x.int("tasks")), number(x.int("work")), number(x.int("peak")), over}
	})
}
