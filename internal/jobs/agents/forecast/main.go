// Forecast is the agent that predicts when a goal will be done, and posts that as a hint about the goal.
//
// Its arguments are goal, an element id, and today, a day. Its output is the hint's value, which docs/lgos/apps/goals.md describes.
package main

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

const (
	trials    = 200
	maxListed = 5
)

type task struct {
	id, title                            string
	done, inGoal                         bool
	priority, estimate, spent, notBefore int
	layer                                int   // higher than that of every task that it needs
	owner                                int   // an index of project.capacities, or -1
	needs                                []int // indices of project.tasks
}

// project has all tasks of the space, since those of other goals block this one's and compete for its resources.
type project struct {
	tasks      []task
	capacities []int
	count      int // of tasks, with those that the views left out
}

func readProject(kanban, diagram, load guest.Map, goal string) *project {
	p, index, owners := &project{}, map[string]int{}, map[string]int{}
	for _, r := range load.Maps("resources") {
		p.capacities = append(p.capacities, max(r.Int("capacity"), 1))
		owners[string(r.Bytes("resource"))] = len(p.capacities)
	}
	for _, column := range kanban.Maps("columns") {
		p.count += column.Int("count")
		for _, card := range column.Maps("cards") {
			element := func(key string) string {
				summary, _ := card[key].(guest.Map)
				return string(summary.Bytes("element"))
			}
			index[string(card.Bytes("task"))] = len(p.tasks)
			p.tasks = append(p.tasks, task{
				id: string(card.Bytes("task")), title: card.Text("title"), done: card.Text("status") == "done",
				inGoal: element("goal") == goal || element("part_of") == goal, owner: owners[element("owner")] - 1,
				priority: card.Int("priority"), estimate: card.Int("estimate"), spent: card.Int("spent"), notBefore: card.Int("not_before"),
			})
		}
	}
	for _, node := range diagram.Maps("nodes") {
		if i, known := index[string(node.Bytes("task"))]; known {
			p.tasks[i].layer = node.Int("layer")
		}
	}
	for _, edge := range diagram.Maps("edges") {
		from, hasFrom := index[string(edge.Bytes("task"))]
		if to, hasTo := index[string(edge.Bytes("depends_on"))]; hasFrom && hasTo && !edge.Bool("suspended") {
			p.tasks[from].needs = append(p.tasks[from].needs, to)
		}
	}
	return p
}

// history returns the days spent per 100 estimated, for each finished task that has both numbers, ascending.
func (p *project) history() (ratios []int) {
	for _, t := range p.tasks {
		if t.done && t.estimate > 0 && t.spent > 0 {
			ratios = append(ratios, 100*t.spent/t.estimate)
		}
	}
	slices.Sort(ratios)
	return ratios
}

// analogy returns the days spent on the finished task whose title shares the most words with a title, or else 1.
func (p *project) analogy(title string) int {
	words, days, best := strings.Fields(strings.ToLower(title)), 1, 0
	for _, t := range p.tasks {
		if !t.done || t.spent == 0 {
			continue
		}
		others := strings.Fields(strings.ToLower(t.title))
		if shared := slices.DeleteFunc(others, func(w string) bool { return len(w) < 4 || !slices.Contains(words, w) }); len(shared) > best {
			days, best = t.spent, len(shared)
		}
	}
	return days
}

func (p *project) forecast(today int) guest.Map {
	history := p.history()
	m := newModel(p, history)
	var ends []int
	critical, random := make([]int, len(p.tasks)), uint64(1)
	for range trials {
		end, chain := m.simulate(today, func(n int) int {
			random = random*6364136223846793005 + 1442695040888963407 // Knuth's generator: the same plan gives the same forecast
			return int(random>>33) % n
		})
		ends = append(ends, end)
		for _, i := range chain {
			critical[i]++
		}
	}
	slices.Sort(ends)
	typical := func(i int) int { return m.days(i, m.ratios[len(m.ratios)/2]) }
	change := func(i int) int {
		if t := &p.tasks[i]; t.inGoal {
			return max(typical(i)-t.estimate, t.estimate-typical(i))
		}
		return 0
	}
	return guest.Map{
		"p50": ends[trials/2-1], "p90": ends[trials*9/10-1], "history": len(history),
		"priorities": m.top("critical", func(i int) int { return critical[i] }, func(i int) int { return 100 * critical[i] / trials }),
		"estimates":  m.top("days", change, typical),
	}
}

// top lists the open tasks with the highest positive weights, each with a value.
func (m *model) top(key string, weight, value func(task int) int) []any {
	best := slices.DeleteFunc(slices.Clone(m.order), func(i int) bool { return weight(i) == 0 })
	slices.SortStableFunc(best, func(i, j int) int { return cmp.Compare(weight(j), weight(i)) })
	list := []any{}
	for _, i := range best[:min(len(best), maxListed)] {
		title := []rune(m.tasks[i].title)
		list = append(list, guest.Map{"task": []byte(m.tasks[i].id), "title": string(title[:min(len(title), 60)]), key: value(i)})
	}
	return list
}
