package runtest

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

func TestAStory(t *testing.T) {
	o := wantPass(t, adapted(t, `groups:
  - {name: a, count: 1, command: [NODE, old], later_commands: [[NODE, new], [NODE, old]]}
  - {name: b, count: 1, command: [NODE, old]}
steps:
  - {by: a, do: save}
  - {by: a, do: cut}
  - {by: a, do: greet}
  - {by: b, do: links, as: apart}
  - {do: heal}
  - {at: 15s, by: b, do: links, as: healed}
  - {by: a, do: crash}
  - {by: a, do: restart}
  - {by: a, do: version, as: upgraded}
  - {by: a, do: crash}
  - {by: a, do: restart}
  - {by: a, do: version, as: back}
  - {by: b, do: run_task, with: {query: mine, to: $b, from: $upgraded.0}, as: echo} # not LGOS's request of that name
  - {by: b, do: fly, reply: denied, as: refusal}
assert:
  - {step: apart, field: value.heard, equals: []}
  - {step: healed, field: value.heard, equals: [$a]}
  - {step: upgraded, equals: [new, saved]}
  - {step: back, equals: [old, saved]}
  - {step: echo, equals: {do: run_task, query: mine, to: $echo.host, host: $b, from: new}}
  - {step: refusal, field: why, contains: unknown}
  - {metric: boots, groups: [a], equals: 3}
  - {metric: requests, equals: 8}
`))
	defer scenarios.AllowExec()()
	plan, err := scenarios.ReadPlan("plan", o.Plan)
	if err != nil {
		t.Fatal(err)
	}
	again, err := plan.Run(scenarios.Settings{Workers: 2})
	if err != nil {
		t.Fatal(err)
	}
	if r := &again.Record; r.Digest != o.Record.Digest || r.Outcome != results.Pass {
		t.Errorf("the plan replays to %s, want %s: %s", r.Digest, o.Record.Digest, r.Why)
	}
}

func TestAFalseStoryFails(t *testing.T) {
	const denied = "steps: [{by: 1, do: fly, reply: any, as: x}]\n"
	for _, c := range []struct{ story, want string }{
		{"steps: [{by: 1, do: fly}]", `was denied: "unknown request"`},
		{"steps: [{by: 1, do: sleep, as: x}]\nassert: [{step: x, equals: 7}]", "expected 7, got 300"},
		{denied + "assert: [{step: x, lacks: 7}]", "was denied"},
		{denied + "assert: [{metric: boots, below: 2}]", "does not hold: boots"},
		{"steps: [{by: 2, do: violate}]", `the invariant calm is violated: "it was asked to"`},
	} {
		r := &run(t, adapted(t, twoNodes+c.story), scenarios.Settings{}).Record
		if r.Outcome != results.Fail || !strings.Contains(r.Why, c.want) {
			t.Errorf("%s\n%s: %s; want %q", c.story, r.Outcome, r.Why, c.want)
		}
	}
}

func TestAViolatedInvariantIsNamedWithoutItsDetails(t *testing.T) {
	for _, set := range []scenarios.Settings{{Seed: 1}, {Seed: 2, Workers: 2}} {
		r := &run(t, faulty(t, "asserts", "set"), set).Record
		if r.Outcome != results.Fail || r.Problem.Subject != "the invariant short-log is violated" || !strings.Contains(r.Why, "entries at") {
			t.Errorf("%s, %+v: %s", r.Outcome, r.Problem, r.Why)
		}
	}
}

func TestASweepKeepsTheSizeUnlessThereIsARange(t *testing.T) {
	defer scenarios.AllowExec()()
	const story = "nodes: 5\ngroups: [{name: voters, command: [raft]}]\nsteps: [{by: 3, do: campaign}]\n"
	for _, c := range []struct {
		key   string
		limit int
		want  []int
	}{
		{"", 0, []int{5}}, {"", 4, []int{5}},
		{"node_range: [3, 6]", 0, []int{3, 4, 5, 6}}, {"node_range: [3, 6]", 4, []int{3, 4}}, {"node_range: [3, 6]", 2, []int{3}},
	} {
		w := search.Swarm{Seed: 1, MaxNodes: c.limit}
		err := w.AddBase(parse(t, story+c.key))
		if err != nil {
			t.Fatal(err)
		}
		sizes := map[int]bool{}
		for n := range 100 {
			s, set, _, err := w.Make(search.Recipe{0, n})
			if err == nil {
				_, err = s.Under(set)
			}
			if err != nil {
				t.Fatal(err)
			}
			sizes[set.Nodes] = true
		}
		got := slices.Sorted(maps.Keys(sizes))
		if !slices.Equal(got, c.want) {
			t.Errorf("%q with the limit %d: got the sizes %v, want %v", c.key, c.limit, got, c.want)
		}
	}
	err := new(search.Swarm).AddBase(parse(t, story+"node_range: [2, 6]"))
	if err == nil || !strings.Contains(err.Error(), "node_range allows 2 nodes") {
		t.Errorf("a range without the step's host: got %v", err)
	}
}
