package main

import (
	"cmp"
	"slices"
)

// model is a project that is ready for simulation.
type model struct {
	*project
	order   []int // the open tasks in the order in which they claim resources: by layer, then by priority
	guessed []int // the days of each open task without an estimate
	ratios  []int // to sample from, ascending
}

func newModel(p *project, history []int) *model {
	// Three assumed ratios keep a short history from giving a forecast without any spread.
	m := &model{project: p, guessed: make([]int, len(p.tasks)), ratios: append([]int{80, 100, 150}, history...)}
	slices.Sort(m.ratios)
	for i, t := range p.tasks {
		if t.done {
			continue
		}
		if m.order = append(m.order, i); t.estimate == 0 {
			m.guessed[i] = p.analogy(t.title)
		}
	}
	slices.SortStableFunc(m.order, func(i, j int) int {
		return cmp.Or(cmp.Compare(p.tasks[i].layer, p.tasks[j].layer), cmp.Compare(p.tasks[j].priority, p.tasks[i].priority))
	})
	return m
}

// days returns how long a task takes at a ratio. A guess comes from days that were really spent, and is not scaled.
func (m *model) days(task, ratio int) int {
	return cmp.Or(m.guessed[task], max(1, (m.tasks[task].estimate*ratio+50)/100))
}

// left returns how long an open task still takes at a ratio, which is at least a day.
func (m *model) left(task, ratio int) int { return max(1, m.days(task, ratio)-m.tasks[task].spent) }

// simulate runs the project once, by list scheduling, with ratios that pick chooses. It returns the day on which the goal is
// done, and the chain of tasks that decided it by a dependency or by holding a resource.
func (m *model) simulate(today int, pick func(n int) int) (end int, chain []int) {
	// Both are indexed by a task's index plus 1, so that 0 stands for no task.
	finish, cause := make([]int, len(m.tasks)+1), make([]int, len(m.tasks)+1)
	holders := make([][]int, len(m.capacities)) // the last task in each slot of each resource
	last, end := 0, today
	for _, i := range m.order {
		t := &m.tasks[i]
		start := max(today, t.notBefore)
		await := func(other int) {
			if finish[other] > start {
				start, cause[i+1] = finish[other], other
			}
		}
		for _, needed := range t.needs {
			await(needed + 1)
		}
		if t.owner >= 0 && len(holders[t.owner]) < m.capacities[t.owner] {
			holders[t.owner] = append(holders[t.owner], i+1)
		} else if t.owner >= 0 {
			slots := holders[t.owner]
			free := slices.MinFunc(slots, func(a, b int) int { return cmp.Compare(finish[a], finish[b]) })
			await(free)
			slots[slices.Index(slots, free)] = i + 1
		}
		if finish[i+1] = start + m.left(i, m.ratios[pick(len(m.ratios))]); t.inGoal && finish[i+1] > end {
			last, end = i+1, finish[i+1]
		}
	}
	for ; last > 0; last = cause[last] {
		chain = append(chain, last-1)
	}
	return end, chain
}
