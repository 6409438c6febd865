package search

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func focusedPlan(t *testing.T) *scenarios.PlanFile {
	s, err := scenarios.Parse("focused.yaml", []byte(`
duration: 8s
groups: [{name: ann, count: 1, role: owner}, {name: others, count: 3, role: member}]
work: [{kind: focus, groups: [ann, others], subjects: [map], operations: 40}]
`))
	if err != nil {
		t.Fatal(err)
	}
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return forAnyFault(p)
}

// movesOf counts each host's moves up to a time and after it, without those that prepare the workload.
func movesOf(p *scenarios.PlanFile, at time.Duration) (before, after map[sim.HostID]int) {
	before, after = map[sim.HostID]int{}, map[sim.HostID]int{}
	for i, script := range p.Plan.Scripts {
		for _, text := range times(&p.Plan.Scripts[i]) {
			switch {
			case script.Kind != "focus" || durationOf(text) < workloadStart:
			case durationOf(text) <= at:
				before[script.Host]++
			default:
				after[script.Host]++
			}
		}
	}
	return before, after
}

// TestVariedRequests also checks that each kind passes, from the text of its plan.
func TestVariedRequests(t *testing.T) {
	m := probed.Moment{Host: 2, At: 5 * time.Second}
	parent := focusedPlan(t)
	wasBefore, wasAfter := movesOf(parent, m.At)
	w := Swarm{Seed: 1}
	seen := map[string]bool{}
	for n := 0; len(seen) < 3; n++ {
		p, how := varyRequests(w.streamFor("test", n), focusedPlan(t), m)
		kind := strings.Fields(how)[1]
		if n > 100 {
			t.Fatalf("the variations are only %v", seen)
		}
		if seen[kind] {
			continue
		}
		seen[kind] = true
		text, err := p.Bytes()
		if err != nil {
			t.Fatal(err)
		}
		r, err := probed.Run(probed.Request{Plan: text})
		if err != nil || r.Record.Outcome != results.Pass {
			t.Fatalf("%s: %+v (%v)", how, r, err)
		}
		record, _ := r.Record.JSON()
		before, after := movesOf(p, m.At)
		right := map[string]bool{
			"move":    len(after) == 0 && maps.Equal(before, wasBefore),
			"clients": len(after) == len(wasAfter)/2,
			"last":    maps.Equal(after, wasAfter) && strings.Contains(string(record), "racing requests that repeat a write"),
		}
		setsUp := slices.ContainsFunc(p.Plan.Scripts, func(s sim.Script) bool { return slices.Contains(times(&s), "300ms") })
		if !right[kind] || !setsUp {
			t.Errorf("with %s, the moves are %v and %v, and were %v and %v:\n%s", how, before, after, wasBefore, wasAfter, text)
		}
	}
}
