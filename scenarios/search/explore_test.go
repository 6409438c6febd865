package search

import (
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func planOfFile(t *testing.T, file string) *scenarios.PlanFile {
	t.Helper()
	s, err := scenarios.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// withProcesses returns settings that wrap the process of every host.
func withProcesses(wrap func(sim.Process) sim.Process) scenarios.Settings {
	return scenarios.Settings{Seat: func(_ sim.HostID, s sim.Seat) sim.Seat {
		start := s.New
		s.New = func(life uint32) sim.Process { return wrap(start(life)) }
		return s
	}}
}

func requireNoFailure(t *testing.T, file string, o Exploring) {
	t.Helper()
	e, err := Explore(planOfFile(t, "testdata/explore/"+file), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%+v", e.Faults)
	for _, f := range e.Findings {
		t.Errorf("%s %v, and %d more points: %s", f.Window.Kind, f.Window.Trigger, f.Points-1, f.Why)
	}
	if !e.Complete() || e.Faults[0].Tried < 10 {
		t.Errorf("want at least 10 points, and all decided, got %+v", e.Faults)
	}
}

// TestExploreAWrite crashes each host after every effect with which it takes part in the first write.
func TestExploreAWrite(t *testing.T) {
	requireNoFailure(t, "task.yaml", Exploring{Faults: []string{tabCrash}, From: 2500 * time.Millisecond, To: 2540 * time.Millisecond})
}

// TestExploreARoundOfVotes tries every crash, power loss and cut from a write until its checkpoint.
func TestExploreARoundOfVotes(t *testing.T) {
	requireNoFailure(t, "checkpoint.yaml", Exploring{From: 3 * time.Second, To: 3600 * time.Millisecond})
}

// TestExploreAnUpgrade tries every crash, power loss and cut from the owners' requests until the first checkpoint.
func TestExploreAnUpgrade(t *testing.T) {
	slow.Skip(t)
	requireNoFailure(t, "upgrade.yaml", Exploring{From: 3 * time.Second, To: 4500 * time.Millisecond})
}

// TestExploreEveryPoint tries every crash, power loss and cut from the first request on.
func TestExploreEveryPoint(t *testing.T) {
	slow.Skip(t)
	for _, name := range []string{"migration", "key-rotation", "update", "task", "checkpoint", "erasure"} {
		t.Run(name, func(t *testing.T) { requireNoFailure(t, name+".yaml", Exploring{From: 2 * time.Second}) })
	}
}

// writeBehind stores a new task one transaction later than its node believes.
type writeBehind struct{ sim.Process }

const lateCommit = 1 << 62

func (p writeBehind) Step(now step.Now, in step.Input, out *step.Effects) {
	done, isDone := in.(*step.Committed)
	if isDone && done.ID == lateCommit {
		return
	}
	p.Process.Step(now, in, out)
	_, isRequest := in.(*step.Request)
	for _, effect := range out.List {
		c, isCommit := effect.(*step.Commit)
		if isRequest && isCommit && len(c.Put) == 1 && strings.HasPrefix(c.Put[0].Key, "task/") {
			records := c.Put
			c.Put = nil
			out.Commit(lateCommit, true, records, nil)
		}
	}
}

// TestExploreFindsANarrowWindow also checks that the plan of the finding fails alike from its file, on both engines.
func TestExploreFindsANarrowWindow(t *testing.T) {
	base := withProcesses(func(p sim.Process) sim.Process { return writeBehind{p} })
	o := Exploring{Faults: []string{tabCrash}, From: 4 * time.Second, To: 4010 * time.Millisecond, Base: base}
	e, err := Explore(planOfFile(t, "testdata/explore/task.yaml"), o)
	if err != nil || len(e.Findings) != 1 || e.Findings[0].Kind.Checker != "compute" || e.Faults[0].Failed == e.Faults[0].Tried {
		t.Fatalf("want a failure of compute at some of the points, got %+v, %v", e, err)
	}
	found := e.Findings[0]
	text, _ := found.Plan.Bytes()
	p, err := scenarios.ReadPlan("found.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	var records []results.Record
	for _, base.Workers = range []int{0, 2} {
		out, err := p.Run(base)
		if err != nil || !reflect.DeepEqual(Failures(&out.Record)[:1], []Kind{found.Kind}) {
			t.Fatalf("with %d workers: want %v, got %+v, %v", base.Workers, found.Kind, out, err)
		}
		records = append(records, out.Record)
	}
	if records[0].Digest != records[1].Digest || time.Duration(records[1].Faults[0].Begin) != found.At {
		t.Errorf("want one digest and a crash at %v, got %s and %s with %+v", found.At, records[0].Digest, records[1].Digest, records[1].Faults)
	}
	_, err = Explore(p, o)
	if !errors.Is(err, ErrNothingToExplore) {
		t.Errorf("want a failing plan to be refused, got %v", err)
	}
}
