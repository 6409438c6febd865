package search

import (
	"reflect"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// falseStory has a step and an assertion that fail, and an invariant that holds.
const falseStory = `duration: 10s
groups: [{name: ann, count: 1, role: owner}, {name: rest, role: member}]
nodes: 4
faults: [{kind: partition, groups: [ann], begin: 4s, end: 6s}]
steps:
  - {by: ann, do: graph_create, with: {type: note}}
  - {by: ann, do: graph_create, with: {type: note}, reply: app-rule}
assert:
  - {query: "note | count", equals: 0}
  - {query: "note | count", equals: 2, invariant: true}
`

func swarmOf(t *testing.T, w Swarm, texts ...string) Swarm {
	t.Helper()
	for _, text := range texts {
		s, err := scenarios.Parse("story.yaml", []byte(text))
		if err == nil {
			err = w.AddBase(s)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return w
}

// TestOnlyVariedRunsLeaveOutClaims compares each mutated run with its base.
func TestOnlyVariedRunsLeaveOutClaims(t *testing.T) {
	w := swarmOf(t, Swarm{Seed: 1}, falseStory)
	base, _, _, _ := w.Make(Recipe{0})
	counts := map[bool]int{}
	for n := range 200 {
		s, set, _, err := w.Make(Recipe{0, n})
		if err != nil {
			t.Fatal(err)
		}
		varied := set.Nodes != base.Nodes || !reflect.DeepEqual(s, base)
		counts[varied]++
		if spec.ChecksOnlyInvariants(set.Set) != varied {
			t.Errorf("0+%d: varied is %v, and the settings are %v", n, varied, set.Set)
		}
		if s.Steps[1].Line != 7 || s.Assert[1].Line != 10 {
			t.Fatalf("0+%d: want lines 7 and 10, got %d and %d", n, s.Steps[1].Line, s.Assert[1].Line)
		}
	}
	if counts[true] == 0 || counts[false] == 0 {
		t.Errorf("varied or not: %v", counts)
	}
}

// TestVariedRunChecksInvariants checks the verdicts of a resized run, of its plan, and of that plan as the shrinker
// reduces it. The invariant shows that the steps are still made.
func TestVariedRunChecksInvariants(t *testing.T) {
	for nodes, want := range map[int]string{4: "steps/line-7 assertions/line-9", 5: ""} {
		o := SweepOptions{Swarm: swarmOf(t, Swarm{Seed: 1, Nodes: nodes}, falseStory)}
		first, _, err := o.Only(Recipe{0}, nil)
		if err != nil {
			t.Fatal(err)
		}
		plan, err := scenarios.ReadPlan("plan", first.Plan)
		if err != nil {
			t.Fatal(err)
		}
		records := []*results.Record{&first.Record}
		for _, p := range []*scenarios.PlanFile{plan, withoutGenerators(plan)} {
			again, err := p.Run(scenarios.Settings{})
			if err != nil {
				t.Fatal(err)
			}
			records = append(records, &again.Record)
		}
		for i, r := range records {
			var failed []string
			for _, k := range Failures(r) {
				failed = append(failed, k.String())
			}
			v, _ := r.Verdict("assertions")
			leftOut := r.Grade().Outcome == results.Pass && v.Checked == 1 && strings.Contains(v.Why, "1 assertion left out")
			if strings.Join(failed, " ") != want || leftOut != (want == "") {
				t.Errorf("%d nodes, run %d: want the failures %q, got %q; %s", nodes, i, want, failed, v.Why)
			}
		}
	}
}

func TestBaseSizes(t *testing.T) {
	const work = "work: [{kind: chat}]\n"
	for _, c := range []struct {
		name, text string
		swarm      Swarm
		want       int
	}{
		{"small", work + "nodes: 9", Swarm{MaxNodes: 60}, 9},
		{"large", work + "nodes: 90", Swarm{MaxNodes: 60}, 60},
		{"fixed", work + "groups: [{name: a, count: 70, role: owner}]", Swarm{MaxNodes: 60}, 70},
		{"fixed, with --nodes", work + "groups: [{name: a, count: 3, role: owner}]", Swarm{Nodes: 20}, 3},
		{"large counts", work + "nodes: 80\ngroups: [{name: a, count: 70, role: owner}, {name: b}]", Swarm{MaxNodes: 60}, 80},
		{"expects a false claim", strings.Replace(falseStory, "nodes: 4", "nodes: 9\nexpect: [fail steps]", 1), Swarm{MaxNodes: 5}, 9},
	} {
		w := swarmOf(t, c.swarm, c.text)
		_, set, _, err := w.Make(Recipe{0})
		if err != nil || set.Nodes != c.want {
			t.Errorf("%s: want %d nodes, got %d (%v)", c.name, c.want, set.Nodes, err)
		}
	}
}

// TestIdleRuns checks when the idle runs of a scenario decide the outcome of a sweep.
func TestIdleRuns(t *testing.T) {
	for runs, want := range map[string]results.Outcome{ // p passes, and in i and j one of two faults is idle; capitals are varied
		"ppi": results.Pass, "pi": results.Invalid, "i": results.Invalid, "pIII": results.Pass, "PI": results.Pass,
		"II": results.Invalid, "iPPP": results.Invalid, "ijp": results.Pass, "iijp": results.Invalid,
	} {
		s := SweepSummary{Runs: len(runs), Bases: make([]BaseTally, 1)}
		for _, c := range runs {
			r := SweepRun{Outcome: results.Pass}
			if c != 'p' && c != 'P' {
				r.Outcome = results.Invalid
				r.Why = "fault " + strings.ToLower(string(c)) + ": no effect"
			}
			s.Bases[0].add(&r, variation{mutated: c < 'a'})
		}
		if s.Outcome() != want {
			t.Errorf("%s: want %s, got %s", runs, want, s.Outcome())
		}
	}
}

// TestFailedStepIsNoAlarm checks a story whose only author is down for its first step, or crashes after its second. As
// written both fail; after a mutation neither does.
func TestFailedStepIsNoAlarm(t *testing.T) {
	const story = `duration: 10s
groups: [{name: ann, count: 1, role: owner}, {name: rest, count: 3, role: member}]
steps:
  - {at: 1s, by: rest, do: cut}
  - {at: 2s, by: ann, do: graph_create, with: {type: note}, as: note}
  - {at: 3s, by: ann, do: graph_create, with: {type: note}}
  - {at: CRASH, by: ann, do: crash}
  - {at: RESTART, by: ann, do: restart}
  - {at: 6s, do: heal}
assert: [{query: $note, field: type, lacks: secret, invariant: true}]
durable: 0.8
`
	for want, times := range map[string][]string{
		"assertions/line-10": {"1500ms", "2500ms"}, "durability/durable-share": {"4s", "5s"},
	} {
		text := strings.NewReplacer("CRASH", times[0], "RESTART", times[1]).Replace(story)
		o := SweepOptions{Swarm: swarmOf(t, Swarm{Seed: 1}, text)}
		written, _, err := o.Only(Recipe{0}, nil)
		if err != nil {
			t.Fatal(err)
		}
		_, failed := written.Record.Failure(want)
		if !failed {
			t.Errorf("as written, %s does not fail: %s", want, written.Record.Grade().Why)
		}
		for n, tried := 1, 0; tried < 3; n++ {
			mutated, varied, err := o.Only(Recipe{0, n}, nil)
			if err != nil {
				t.Fatal(err)
			}
			if !varied {
				continue
			}
			tried++
			if g := mutated.Record.Grade(); g.Outcome == results.Fail {
				t.Errorf("0+%d fails: %s", n, g.Why)
			}
		}
	}
}
