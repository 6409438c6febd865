package search

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const busyScenario = `
duration: 12s
groups: [{name: people, count: 3, role: owner, kernel: 4}]
work: [{kind: chat, operations: 20}, {kind: collisions, apps: [graph], operations: 24}]
faults:
  - {kind: offline, hosts: 1, begin: 3s, end: 5s}
  - {kind: offline, hosts: 2, begin: 5s, end: 7s}
  - {kind: offline, hosts: 3, begin: 9s, end: 11s}
rollout: {publish: [{at: 8s, release: 5}]}
`

func planWithIdleTime(t *testing.T, keys string) *scenarios.PlanFile {
	t.Helper()
	s, err := scenarios.Parse("idle.yaml", []byte(busyScenario+keys))
	if err != nil {
		t.Fatal(err)
	}
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestGapPostponesWhatFollowsAndShrinksAway(t *testing.T) {
	const begin, day = 6 * time.Second, 25 * time.Hour
	plain, p := planWithIdleTime(t, ""), planWithIdleTime(t, "gaps: [{at: 6s, length: 25h}]")
	got := []time.Duration{p.Plan.Faults[0].End, p.Plan.Faults[1].Begin, p.Plan.Faults[1].End, p.Scenario.Rollout.Publish[0].At, p.Plan.End}
	want := []time.Duration{5 * time.Second, 5 * time.Second, day + 7*time.Second, day + 8*time.Second, day + plain.Plan.End}
	if !slices.Equal(got, want) {
		t.Errorf("the times are %v, want %v", got, want)
	}
	added := len(p.Plan.Samples) - len(plain.Plan.Samples)
	if added < 10 || added > 20 {
		t.Errorf("the gap adds %d samples, want one for each doubling", added)
	}
	cut := withoutPeriod(p, begin, begin+day)
	cut.Plan.Samples = plain.Plan.Samples
	if !reflect.DeepEqual(cut.Plan, plain.Plan) || !reflect.DeepEqual(cut.Scenario.Rollout, plain.Scenario.Rollout) {
		t.Errorf("without its gap the plan is\n%v\nwant\n%v", cut.Plan, plain.Plan)
	}
	shortest := shorterIdleTimes(p)[0]
	if shortest.Plan.End > plain.Plan.End+time.Second {
		t.Errorf("the first candidate ends at %v, want about %v", shortest.Plan.End, plain.Plan.End)
	}
}

func TestTailShrinksAway(t *testing.T) {
	plain, p := planWithIdleTime(t, ""), planWithIdleTime(t, "tail: 10m")
	if withEarliestEnd(p).Plan.End != plain.Plan.Calm+10*time.Minute {
		t.Error("other reductions do not keep the tail")
	}
	if !reflect.DeepEqual(shorterTails(p)[0].Plan, plain.Plan) {
		t.Error("without its tail, the plan differs from that of a scenario with none")
	}
}

func TestPlanWithIdleTimeReplays(t *testing.T) {
	const keys = "gaps: [{at: 6s, length: 1m}, {at: 10s, length: 30s}]\ntail: 3m"
	s, err := scenarios.Parse("idle.yaml", []byte(busyScenario+keys))
	if err != nil {
		t.Fatal(err)
	}
	run, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	replay, err := planWithIdleTime(t, keys).Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if run.Record.Outcome != results.Pass || replay.Record.Digest != run.Record.Digest {
		t.Errorf("%s; digest %s, replayed as %s", run.Record.Why, run.Record.Digest, replay.Record.Digest)
	}
}

func TestInvalidIdleTime(t *testing.T) {
	for keys, want := range map[string]string{
		"tail: -1s":                     "tail",
		"gaps: [{at: 12s, length: 1m}]": "use tail",
		"gaps: [{at: 6s}]":              "length",
		"gaps: [{at: 6s, length: 1m}, {at: 5s, length: 1m}]":                          "order of time",
		"gaps: [{at: 6s, length: 720h}]":                                              "over the limit",
		"gaps: [{at: 6s, length: 1m}]\nassert: [{at: 7s, query: Message, equals: 0}]": "do not move timed assertions",
	} {
		_, err := scenarios.Parse("idle.yaml", []byte(busyScenario+keys))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", keys, err, want)
		}
	}
}
