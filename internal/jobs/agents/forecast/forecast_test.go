package main

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func TestCapacityDelaysTasks(t *testing.T) {
	for capacity, want := range map[int][]int{1: {2, 0, 1}, 2: {2, 0}} {
		p := &project{capacities: []int{capacity}, tasks: []task{
			{estimate: 4}, {estimate: 3, priority: 3}, {estimate: 2, owner: -1, layer: 1, needs: []int{0}, inGoal: true},
		}}
		end, chain := newModel(p, nil).simulate(10, func(int) int { return 1 }) // the ratio 100
		if wantEnd := map[int]int{1: 19, 2: 16}[capacity]; end != wantEnd || !slices.Equal(chain, want) {
			t.Errorf("capacity %d: got day %d by %v, want day %d by %v", capacity, end, chain, wantEnd, want)
		}
	}
}

func TestForecastLearnsFromFinishedTasks(t *testing.T) {
	p := &project{tasks: slices.Repeat([]task{{title: "Test the importer", done: true, estimate: 2, spent: 4}}, 30)}
	p.tasks = append(p.tasks,
		task{title: "Build search", estimate: 10, owner: -1, inGoal: true}, task{title: "Test search", owner: -1, inGoal: true})
	got := p.forecast(5)
	days := func(m guest.Map) int { return m.Int("days") }
	if e := got.Maps("estimates"); got.Int("p50") != 25 || got.Int("history") != 30 || len(e) != 2 || days(e[0]) != 20 || days(e[1]) != 4 {
		t.Errorf("got %v, want day 25 and estimates of 20 and 4 days", got)
	}
	if first := got.Maps("priorities"); len(first) != 1 || first[0].Text("title") != "Build search" || first[0].Int("critical") != 100 {
		t.Errorf("got the priorities %v, want only the long task", first)
	}
}

func TestReadProjectIgnoresSuspendedDependencies(t *testing.T) {
	a, b := []byte("a"), []byte("b")
	p := readProject(
		guest.Map{"columns": []any{guest.Map{"count": 3, "cards": []any{
			guest.Map{"task": a, "goal": guest.Map{"element": []byte("g")}}, guest.Map{"task": b},
		}}}},
		guest.Map{"edges": []any{guest.Map{"task": a, "depends_on": b}, guest.Map{"task": b, "depends_on": a, "suspended": true}}},
		guest.Map{}, "g")
	if p.count != 3 || len(p.tasks) != 2 {
		t.Fatalf("read %d of %d tasks, want 2 of 3", len(p.tasks), p.count)
	}
	if x, y := p.tasks[0], p.tasks[1]; !x.inGoal || y.inGoal || !slices.Equal(x.needs, []int{1}) || y.needs != nil {
		t.Errorf("read %+v", p.tasks)
	}
}

func TestForecastCountsDaysSpent(t *testing.T) {
	for spent, want := range map[int]int{0: 19, 6: 13, 9: 10, 30: 10} {
		p := &project{tasks: []task{{estimate: 10, spent: spent, owner: -1, inGoal: true}}}
		if got := p.forecast(9).Int("p50"); got != want {
			t.Errorf("with %d of 10 days spent on day 9: got day %d, want day %d", spent, got, want)
		}
	}
}
