package scenarios

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/coreprobe"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func forGood(begin time.Duration) fault.When {
	return fault.When{Begin: begin, End: begin + time.Second, Lasting: true}
}

func wholeGroup(name string) fault.Who { return fault.Who{Groups: []string{name}} }

func skippedCases(res *sim.Result, property, reason string) int {
	for _, v := range res.Verdicts {
		for _, p := range v.Properties {
			i := slices.IndexFunc(p.Skipped, func(s sim.Skip) bool { return s.Reason == reason })
			if p.ID == property && i >= 0 {
				return p.Skipped[i].Count
			}
		}
	}
	return 0
}

func TestLastingFaultsLeaveACoreThatServes(t *testing.T) {
	s := builtin("lasting-faults")
	overlapping := &fault.TabCrashSpec{Who: wholeGroup("first"), When: between(3*time.Second, s.Duration), Restart: restart(7*time.Second, 0)}
	s.Faults = append(s.Faults, Fault{Spec: overlapping})
	o, err := Run(s, Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	ledger := o.Result.Ledger
	if o.Record.Outcome != results.Pass || ledger.Counts[coreprobe.DurableWrites] != 3*maxProbes || ledger.Counts[coreprobe.QuorumReads] != maxProbes {
		t.Errorf("%s: %s; the counts are %v", o.Record.Outcome, o.Record.Why, ledger.Counts)
	}
	death := ledger.Causes[1]
	if o.World.Life(death.Lasting.Max()) != 1 || death.End != o.Result.End {
		t.Errorf("the dead beacon came back: %+v", death)
	}
	if got := skippedCases(o.Result, "convergence/equal-final-sets", "its host is retired, or under a fault that never ends"); got != 2 {
		t.Errorf("%d replicas were excused, want the 2 of the 3 outside the core that lack operations", got)
	}
	p, err := ReadPlan("plan.yaml", o.Plan)
	if err != nil {
		t.Fatal(err)
	}
	again, err := p.Run(Settings{Workers: 2})
	if err != nil {
		t.Fatal(err)
	}
	if again.Result.Digest != o.Result.Digest {
		t.Error("the stored plan gives another digest on the parallel engine")
	}
}

// TestLastingFaultsExcuseNothingElse injects faults of which the checkers are not told, so that they look like bugs.
func TestLastingFaultsExcuseNothingElse(t *testing.T) {
	const late = 9 * time.Second
	for name, c := range map[string]struct {
		hidden fault.Spec
		want   []string
	}{
		"the core does not converge": {
			&fault.OfflineSpec{Who: wholeGroup("owners"), When: forGood(late)},
			[]string{"convergence/equal-final-sets", "delivery/eventual-delivery"},
		},
		"the core does not serve": {
			&fault.FullDiskSpec{Who: wholeGroup("others"), When: forGood(late)},
			[]string{"durability/durable-share", "durability/eventual-durability", "availability/quorum-serves", "convergence/file-becomes-durable"},
		},
		"a host outside the core loses writes": {
			&fault.BadDiskSpec{Who: wholeGroup("mute"), When: between(late, late+time.Second), Restart: restart(time.Second, 0), Records: 1},
			[]string{"convergence/acknowledged-writes"},
		},
	} {
		b, err := prepare(builtin("lasting-faults"), Settings{Seed: 1}, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		env := fault.DrawEnv{Hosts: len(b.layout.hosts), Calm: b.truth.Calm, Groups: b.layout.groups()}
		hidden, err := fault.Windows(c.hidden, env, sim.Seed(1).Stream("hidden"))
		if err != nil {
			t.Fatal(err)
		}
		b.config.Plan.Faults = slices.Concat(b.config.Plan.Faults, hidden)
		w, err := sim.New(b.config)
		if err != nil {
			t.Fatal(err)
		}
		r := b.record(w.Run(), startMeter())
		for _, property := range c.want {
			if _, violated := r.Failure(property); !violated {
				t.Errorf("%s: %s holds; the run says: %s", name, property, r.Why)
			}
		}
	}
}

func TestLastingFaultsWithoutAQuorumWarn(t *testing.T) {
	s := builtin("lasting-faults")
	s.Faults = []Fault{{Spec: &fault.OfflineSpec{Who: wholeGroup("others"), When: forGood(6 * time.Second)}}}
	o, err := Run(s, Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	warned := strings.Contains(strings.Join(o.Record.Warnings, "\n"), "1 of the 2 beacons")
	if o.Record.Outcome != results.Pass || !warned || skippedCases(o.Result, "durability/durable-share", "no quorum in the core") == 0 {
		t.Errorf("%s: %s; the warnings are %q", o.Record.Outcome, o.Record.Why, o.Record.Warnings)
	}
}

func TestLastingFaultMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"faults: [{kind: lossy, lasting: true}]":                               "lossy must end",
		"faults: [{kind: offline, lasting: true, trigger: commit}]":            "cannot be combined with trigger",
		"faults: [{kind: offline, lasting: true, share: 1}]":                   "leave some for the core",
		"faults: [{kind: offline, lasting: true, share: 0.5}]\ntopology: line": "split the core",
	} {
		s, err := Parse("mistake.yaml", []byte(text+"\nwork: [{kind: chat}]"))
		if err == nil {
			_, err = NewPlan(s, Settings{Seed: 1})
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", text, err, want)
		}
	}
}
