package search

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// neverRefreshes shows each subscription only its first view.
type neverRefreshes struct {
	sim.Process
	shown map[uint64]bool
}

func (p neverRefreshes) Step(now step.Now, in step.Input, out *step.Effects) {
	p.Process.Step(now, in, out)
	out.List = slices.DeleteFunc(out.List, func(effect step.Effect) bool {
		r, isReply := effect.(*step.Reply)
		if !isReply || r.Status != step.Shown {
			return false
		}
		again := p.shown[r.Request]
		p.shown[r.Request] = true
		return again
	})
}

func planOfText(t *testing.T, text string) *scenarios.PlanFile {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return p
}

// TestStoryFailsUntilFixed turns the requests of a workload into a few steps.
func TestStoryFailsUntilFixed(t *testing.T) {
	slow.Skip(t)
	o := Shrinking{Tries: 30, Base: withProcesses(func(p sim.Process) sim.Process { return neverRefreshes{p, map[uint64]bool{}} })}
	shrunk, err := Shrink(planOfText(t, "{nodes: 4, duration: 8s, work: [{kind: apps, apps: [goals], operations: 30}]}"), o)
	if err != nil {
		t.Fatal(err)
	}
	o.Tries = 100
	story, err := WriteStory(shrunk, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("\n%s", story.Text)
	s, err := scenarios.Parse("story.yaml", story.Text)
	if err != nil || len(s.Work) > 0 || story.Steps > 5 || strings.Contains(string(story.Text), "request-") {
		t.Fatalf("want a few steps with readable names, got %v", err)
	}
	o.Base.Seed = story.Seed
	out, err := scenarios.Run(s, o.Base)
	if err != nil {
		t.Fatal(err)
	}
	_, violated := out.Record.Failure(shrunk.Kind)
	if !violated {
		t.Errorf("want a violation of %s, got %s", shrunk.Kind, out.Record.Why)
	}
	err = scenarios.Check(s, scenarios.Settings{Seed: story.Seed})
	if err != nil {
		t.Errorf("without the bug: %v", err)
	}
}

// TestTranscribedStepsSucceed replays the requests of workloads as steps, in a run in which every id differs. Nearly all
// that succeeded must do so again; some depend on which of two concurrent writes wins.
func TestTranscribedStepsSucceed(t *testing.T) {
	works := []string{"{kind: chat, operations: 20}, {kind: roles, changes: 2}", "{kind: graph, operations: 40}", "{kind: apps, operations: 100}",
		"{kind: typing}", "{kind: outline}", "{kind: tasks, tasks: 4}", "{kind: compute, tasks: 3}"}
	for _, work := range slow.Cases(t, len(works), works) {
		p := planOfText(t, "{nodes: 4, duration: 10s, network: {latency: 20ms}, work: ["+work+"]}")
		w := &storyWriter{o: Shrinking{Context: t.Context()}}
		omitted, err := w.transcribe(p)
		if err != nil || omitted > 0 {
			t.Fatalf("%s: %d requests omitted, %v", work, omitted, err)
		}
		steps := w.cur.scenario.Steps
		for i := range steps {
			steps[i].Reply = nil
		}
		_, r, err := w.run(w.cur, 2)
		if err != nil {
			t.Fatalf("%s: %v", work, err)
		}
		v, _ := r.Verdict(results.StepsChecker)
		lost := 0
		for _, x := range v.Violations {
			if x.Got == "no request" || x.Got == "the denial not-found" || x.Got == "the denial invalid" {
				lost++
			}
			t.Log(x.What)
		}
		t.Logf("%s: %d steps, %d failed, %d of them for an id", work, len(steps), len(v.Violations), lost)
		if len(steps) < 5 || lost*10 > len(steps) || r.Outcome == results.Fail && v.Outcome != results.Fail {
			t.Errorf("%s: %d of %d steps lost an id: %s", work, lost, len(steps), r.Why)
		}
	}
}

// TestFaultsOfAStory checks that a window of any kind, timed or triggered, comes back from the entry that is made of it.
func TestFaultsOfAStory(t *testing.T) {
	args := map[string]string{
		"partition": "from=2 to=1,3", "one-way-cut": "from=2 to=1,3", "partial-partition": "from=2 to=3", "offline": "from=2 to=1-3",
		"lossy": "hosts=2 to=3 loss=0.25", "slow": "hosts=2 factor=2 extra=30ms bandwidth=64000", "duplicate": "hosts=2 dup=0.5",
		"corrupt": "hosts=2 corrupt=0.5", "reorder": "hosts=2 reorder=0.5 hold=1s", "torn-step": "hosts=2 restart=300ms",
		"full-disk": "hosts=2 room=100 reclaim=1s reported=true", "bad-disk": "hosts=2 records=0.5 prefix=op/ are=torn",
		"clock-skew": "hosts=2 skew=1m0s", "clock-jump": "hosts=2 jump=-1m0s", "bad-hosting": "hosts=2 serves=wrong-key",
		"restored-disk": "hosts=2 backup=300ms",
	}
	env := fault.DrawEnv{Hosts: 3, Calm: time.Minute, Groups: map[string]netsim.HostSet{"1": netsim.Hosts(1), "2": netsim.Hosts(2), "3": netsim.Hosts(3)}}
	groupsOf := func(hosts netsim.HostSet) (names []string) {
		for h := range hosts.All() {
			names = append(names, netsim.Hosts(h).String())
		}
		return names
	}
	for _, kind := range fault.Kinds() {
		length := 2 * time.Second
		if kind == "clock-jump" {
			length = 0
		} else if kind == "nat-rebinding" {
			length = sim.Undetected
		}
		if args[kind] == "" {
			args[kind] = "hosts=2"
		}
		var p sim.Plan
		err := p.UnmarshalText([]byte("fault " + kind + " 1s " + (time.Second + length).String() + " " + args[kind] +
			"\nfault " + kind + " 1s 50s " + args[kind] + " before send of=receipt nth=3 on=1 for=" + length.String()))
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range p.Faults {
			f, err := faultOf(want, groupsOf)
			if err != nil {
				t.Fatal(err)
			}
			got, err := fault.Windows(f.Spec, env, sim.Seed(1).Stream("test"))
			if err != nil || len(got) != 1 {
				t.Fatalf("%s: %+v, %v", kind, got, err)
			}
			switch kind {
			case "closed-tab", "late-tab":
				want.Kind = tabCrash
			case "clock-skew": // its amount is random, and it lasts for its period
				want.Args, want.Trigger = got[0].Args, got[0].Trigger
			}
			if !reflect.DeepEqual(got[0], want) {
				t.Errorf("want %+v, got %+v", want, got[0])
			}
		}
	}
}

func TestAStoryHasNoNumbersOfItsPlan(t *testing.T) {
	p := planOfText(t, `
duration: 20s
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 2, role: member}]
steps: [{at: 5s, by: ann, do: create_channel, with: {name: hall}}]
faults: [{kind: offline, groups: [ann], begin: 4s, end: 9s}]
assert: [{at: 7s, groups: [bob], query: Channel, equals: 1}]`)
	shrunk, err := Shrink(p, Shrinking{Tries: 6, Jobs: 1})
	if err != nil {
		t.Fatal(err)
	}
	story, err := WriteStory(shrunk, Shrinking{Tries: 4})
	if err != nil {
		t.Fatal(err)
	}
	if text := string(story.Text); !strings.Contains(text, "\ndurable: 0\n") || strings.Contains(text, "sample") {
		t.Errorf("want durable: 0 and no sample, got\n%s", text)
	}
}
