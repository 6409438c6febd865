package probed

import (
	"context"
	"errors"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// childRole makes the test binary a child of a Pool.
const childRole = "LGOS_PROBED_TEST_CHILD"

func TestMain(m *testing.M) {
	switch os.Getenv(childRole) {
	case "serve":
		_ = Serve(os.Stdin, os.Stdout)
	case "crash":
		panic("out of order")
	case "stall":
		time.Sleep(time.Minute)
	default:
		m.Run()
	}
}

func poolOf(t *testing.T, role string) *Pool {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv(childRole, role)
	p := &Pool{Binary: self}
	t.Cleanup(p.Close)
	return p
}

// TestChildRunsAsThePlainBuild uses a launcher and paged boots, which need the optional interfaces of a process.
func TestChildRunsAsThePlainBuild(t *testing.T) {
	s, err := scenarios.Parse("restarts.yaml", []byte(`
duration: 10s
node: {page: 16}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: deployed, count: 3, role: member, kernel: 5}
rollout: {groups: [deployed], publish: [{at: 1s, release: "6"}]}
work: [{kind: chat, operations: 40}]
faults: [{kind: tab-crash, groups: [ann, deployed], begin: 6s, end: 9s}]
`))
	if err != nil {
		t.Fatal(err)
	}
	plain, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	pool := poolOf(t, "serve")
	_, err = pool.Run(t.Context(), Request{Plan: []byte("seed: [")})
	if err == nil || !strings.Contains(err.Error(), "plan.yaml") {
		t.Errorf("a damaged plan: %v", err)
	}
	r, err := pool.Run(t.Context(), Request{Plan: plain.Plan, Blocks: 1})
	if err != nil {
		t.Fatal(err)
	}
	if r.Record.Digest != plain.Record.Digest || !reflect.DeepEqual(r.Record.Grades(), plain.Record.Grades()) || r.Record.Command() != plain.Record.Command() {
		t.Errorf("want %s with %+v, got %s with %+v", plain.Record.Digest, plain.Record.Grades(), r.Record.Digest, r.Record.Grades())
	}
	r, err = pool.Run(t.Context(), Request{Plan: plain.Plan, Brief: true})
	if err != nil || r.Plan != nil || r.Record.Outcome != plain.Record.Outcome || r.Record.Events != plain.Record.Events || r.Record.Nodes != 4 {
		t.Errorf("a brief request gives %+v (%v)", r, err)
	}
	if len(pool.idle) != 1 {
		t.Errorf("three runs in turn left %d children", len(pool.idle))
	}
}

func TestChildThatGivesNoResult(t *testing.T) {
	_, err := poolOf(t, "crash").Run(t.Context(), Request{})
	var crash *Crash
	if !errors.As(err, &crash) || !strings.HasPrefix(crash.Output, "panic: out of order") {
		t.Errorf("a crash gives %v", err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	_, err = poolOf(t, "stall").Run(ctx, Request{})
	if !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("a cancelled run gives %v", err)
	}
}

// flagger sets a flag in each step and another in each inspection.
type flagger struct{ flags []byte }

func (f flagger) Step(_ step.Now, _ step.Input, out *step.Effects) {
	f.flags[1] = 1
	out.List = append(out.List, &step.Send{}, &step.Commit{}, &step.Send{})
}

func (f flagger) Inspect(string) []byte {
	f.flags[2] = 1
	return nil
}

func TestRecorder(t *testing.T) {
	r := &recorder{flags: []byte{1, 0, 0, 0}, calm: 10 * time.Second, reaches: make([]*Reach, 4)}
	newProcess := func(uint32) sim.Process { return flagger{r.flags} }
	seats := r.WatchSeats([]sim.Seat{{New: newProcess}, {New: newProcess, Liar: "framer"}})
	processes := []sim.Process{seats[0].New(1), seats[1].New(1)}
	for _, e := range []sim.Event{
		{Host: 2, Key: sim.Key{At: time.Second}}, {Host: 1, Key: sim.Key{At: 2 * time.Second}}, {Host: 1, Key: sim.Key{At: time.Minute}},
	} {
		r.Observe(&e)
		processes[e.Host-1].Step(step.Now{}, &step.Timer{}, &step.Effects{})
		processes[0].Inspect("")
	}
	want := []Reach{{Block: 1, Steps: 1}, {Block: 2}}
	if got := r.reached(); !reflect.DeepEqual(got, want) || !reflect.DeepEqual(r.setup, []int{0}) {
		t.Errorf("want %+v and block 0 in the setup, got %+v and %v", want, got, r.setup)
	}
}

func TestBlocksOfWantedSteps(t *testing.T) {
	r := &recorder{flags: make([]byte, 4), reaches: make([]*Reach, 4), wanted: []int{2, 0, 7}, inSteps: make([][]int, 3)}
	seats := r.WatchSeats([]sim.Seat{{New: func(uint32) sim.Process { return flagger{r.flags} }}})
	process := seats[0].New(1)
	for range 3 {
		process.Inspect("") // its block belongs to no step
		r.Observe(&sim.Event{Host: 1})
		process.Step(step.Now{}, &step.Timer{}, &step.Effects{})
	}
	if want := [][]int{{1}, {1}, nil}; !reflect.DeepEqual(r.inSteps, want) {
		t.Errorf("want %v, got %v", want, r.inSteps)
	}
}

// panicker sets a flag, and then panics.
type panicker struct{ flagger }

func (p panicker) Step(step.Now, step.Input, *step.Effects) {
	p.flags[1] = 1
	panic("out of order")
}

func TestBlocksOfAStepThatPanics(t *testing.T) {
	r := &recorder{flags: make([]byte, 2), reaches: make([]*Reach, 2), wanted: []int{0}, inSteps: make([][]int, 1)}
	process := r.WatchSeats([]sim.Seat{{New: func(uint32) sim.Process { return panicker{flagger{r.flags}} }}})[0].New(1)
	defer func() {
		if x := recover(); x == nil || !reflect.DeepEqual(r.inSteps, [][]int{{1}}) {
			t.Errorf("want a panic and block 1, got %v and %v", x, r.inSteps)
		}
	}()
	r.Observe(&sim.Event{Host: 1})
	process.Step(step.Now{}, &step.Timer{}, &step.Effects{})
}
