package search

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// simplify rounds the times, and drops the fields, hosts and settings that the failure does not need.
func (w *storyWriter) simplify() {
	if !w.cast.stage.External { // once it is fixed, an external node may need the fields that it did not reach
		w.removeFields()
	}
	w.removeSteps()
	w.roundTimes()
	w.edit(func(s *scenarios.Scenario) { s.Rates = nil })
	w.editGroups(func(g *scenarios.Group) { g.Up, g.Down = 0, 0 })
	w.edit(func(s *scenarios.Scenario) { s.Network = scenarios.Network{Kind: "fixed", Latency: plainLatency} })
	w.editGroups(func(g *scenarios.Group) { g.Site = "" })
	w.editGroups(func(g *scenarios.Group) { g.Device, g.Rounding, g.Index = "", "", false })
	w.editGroups(func(g *scenarios.Group) { g.Kernel, g.Then, g.Build, g.Later = 0, 0, "", nil })
	w.edit(func(s *scenarios.Scenario) { s.Node.Kernel = 0 })
	w.edit(func(s *scenarios.Scenario) { s.Charters = nil })
	w.edit(func(s *scenarios.Scenario) { s.Placements = nil })
	for _, g := range slices.Backward(w.cur.scenario.Groups) {
		if w.cur.scenario.Nodes-g.Count >= fewestHosts {
			w.edit(func(s *scenarios.Scenario) { removeGroup(s, g) }) // invalid if a step or a fault names it
		}
	}
}

// simplifySample drops the interval of samples or, if the failure shows only at some times, makes it a round one.
func (w *storyWriter) simplifySample() {
	for _, interval := range []time.Duration{0, time.Second, 100 * time.Millisecond} {
		d := w.cur
		d.scenario.Sample = interval
		if w.adopt(d) {
			return
		}
	}
}

// removeFields drops the fields of requests, and the items of their lists, one by one.
func (w *storyWriter) removeFields() {
	for i, step := range w.cur.scenario.Steps {
		for _, key := range slices.Sorted(maps.Keys(step.With)) {
			if w.editFields(i, func(with map[string]any) { delete(with, key) }) {
				continue
			}
			list, _ := step.With[key].([]any)
			for k := len(list) - 1; k >= 0 && len(list) > 1; k-- {
				shorter := slices.Delete(slices.Clone(list), k, k+1)
				if w.editFields(i, func(with map[string]any) { with[key] = shorter }) {
					list = shorter
				}
			}
		}
	}
}

// editFields keeps a change of a step's fields if the story still fails, and reports whether it does.
func (w *storyWriter) editFields(i int, change func(with map[string]any)) bool {
	d := w.cur
	d.scenario.Steps = slices.Clone(d.scenario.Steps)
	d.scenario.Steps[i].With = maps.Clone(d.scenario.Steps[i].With)
	change(d.scenario.Steps[i].With)
	return !w.exhausted() && w.adopt(d)
}

// edit keeps a change of the scenario if the story still fails.
func (w *storyWriter) edit(change func(s *scenarios.Scenario)) {
	d := w.cur
	d.scenario.Groups = slices.Clone(d.scenario.Groups)
	change(&d.scenario)
	w.adopt(d)
}

func (w *storyWriter) editGroups(change func(g *scenarios.Group)) {
	w.edit(func(s *scenarios.Scenario) {
		for i := range s.Groups {
			change(&s.Groups[i])
		}
	})
}

func removeGroup(s *scenarios.Scenario, g scenarios.Group) {
	s.Groups = slices.DeleteFunc(s.Groups, func(other scenarios.Group) bool { return other.Name == g.Name })
	s.Nodes -= g.Count
}

// roundTimes keeps the roundest times with which the story still fails.
func (w *storyWriter) roundTimes() {
	if w.cur.scenario.Rollout != nil { // its publications have times too
		return
	}
	if w.adopt(retimed(w.cur, time.Second, true)) {
		return
	}
	for unit := time.Second; unit > time.Millisecond; unit /= 10 {
		if w.adopt(retimed(w.cur, unit, false)) {
			return
		}
	}
}

// retimed moves the steps and faults to multiples of a unit, in the same order. With evenly, they follow each other at that
// distance.
func retimed(d draft, unit time.Duration, evenly bool) draft {
	d.scenario.Steps, d.windows = slices.Clone(d.scenario.Steps), slices.Clone(d.windows)
	var times []*time.Duration
	for i := range d.scenario.Steps {
		times = append(times, &d.scenario.Steps[i].At)
	}
	for i := range d.windows {
		times = append(times, &d.windows[i].Begin, &d.windows[i].End)
	}
	slices.SortStableFunc(times, func(a, b *time.Duration) int { return cmp.Compare(*a, *b) })
	var was, now time.Duration
	for _, t := range times {
		if *t != was && evenly {
			now = max(now+unit, script.FirstStepAt)
		} else if *t != was {
			now = max(now+unit, t.Round(unit))
		}
		was, *t = *t, now
	}
	d.scenario.Duration = now.Truncate(time.Second) + time.Second
	return d
}
