package fault

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// diary records when events happened at the hosts.
type diary struct {
	kinds sim.Kinds
	lines []string
}

func (*diary) Name() string                   { return "diary" }
func (d *diary) Wants() sim.Kinds             { return d.kinds }
func (*diary) Sample(time.Duration, sim.View) {}
func (*diary) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checked: 1} }
func (d *diary) Observe(e *sim.Event) {
	what := map[sim.Kinds]string{sim.OnBoot: "up", sim.OnCrash: "down"}[e.Kind]
	if in, ok := e.Input.(*step.Committed); ok {
		what = fmt.Sprint("commit: ", in.Err)
	}
	d.lines = append(d.lines, fmt.Sprintf("%v %s", e.Key.At.Round(100*time.Millisecond), what))
}

// saver commits 1,000 bytes every second, in a step that costs CPU time.
type saver struct {
	n    uint64
	cost time.Duration
}

func (*saver) Inspect(string) []byte { return nil }
func (s *saver) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in.(type) {
	case *step.Timer:
		s.n++
		out.Cost = s.cost
		out.Commit(s.n, true, []step.Record{{Key: fmt.Sprint(s.n), Value: make([]byte, 1000)}}, nil)
		out.SetTimer(1, time.Second)
	case *step.Boot:
		out.SetTimer(1, time.Second)
	}
}

func kept(t *testing.T, kinds sim.Kinds, seat sim.Seat, faults ...string) (*sim.Result, string) {
	t.Helper()
	net, err := netsim.New(netsim.Config{Seed: 1, Hosts: 1, Sites: netsim.Fixed(20 * time.Millisecond)})
	if err != nil {
		t.Fatal(err)
	}
	text := "calm 10s\nend 11s\n"
	for _, f := range faults {
		text += "fault " + f + "\n"
	}
	var plan sim.Plan
	if err := plan.UnmarshalText([]byte(text)); err != nil {
		t.Fatal(err)
	}
	d := &diary{kinds: kinds}
	w, err := sim.New(sim.Config{Seed: 1, Seats: []sim.Seat{seat}, Net: net, Catalog: sim.Catalog{Fault: New}, Plan: plan, Checkers: []sim.Checker{d}})
	if err != nil {
		t.Fatal(err)
	}
	return w.Run(), strings.Join(d.lines, ", ")
}

// TestFaultsThatMeet checks that adjacent, nested and overlapping fault windows each have their effect.
func TestFaultsThatMeet(t *testing.T) {
	seat := func(quota int, cost time.Duration) sim.Seat {
		return sim.Seat{Quota: quota, New: func(uint32) sim.Process { return &saver{cost: cost} }}
	}
	lives, commits := sim.OnBoot|sim.OnCrash, sim.Kinds(sim.OnCommitted)
	for _, c := range []struct {
		name   string
		kinds  sim.Kinds
		seat   sim.Seat
		faults []string
		want   string
	}{
		{"a crash at the instant of a boot", lives, seat(0, 0), []string{"tab-crash 2s 5s hosts=1", "tab-crash 5s 7s hosts=1"}, "0s up, 2s down, 5s up, 5s down, 7s up"},
		{"a crash within a crash", lives, seat(0, 0), []string{"power-loss 2s 8s hosts=1", "tab-crash 3s 4s hosts=1"}, "0s up, 2s down, 8s up"},
		{"a full disk within a full disk", commits, seat(0, 0), []string{"full-disk 1.5s 4.5s hosts=1", "full-disk 2.5s 3.5s hosts=1"},
			"1s commit: none, 2s commit: quota exceeded, 3s commit: quota exceeded, 4s commit: quota exceeded, 5s commit: none"},
		{"a full disk with more room than the host may use", commits, seat(2500, 0), []string{"full-disk 1.5s 4.5s hosts=1 room=100000"},
			"1s commit: none, 2s commit: none, 3s commit: quota exceeded, 4s commit: quota exceeded"},
		{"a tab that is frozen in the midst of a step", commits, seat(0, 500*time.Millisecond), []string{"frozen-tab 1.2s 4s hosts=1"}, "4s commit: none, 5.5s commit: none"},
	} {
		_, got := kept(t, c.kinds, c.seat, c.faults...)
		if lines := strings.Split(got, ", "); !strings.HasPrefix(strings.Join(slices.Compact(lines), ", "), c.want) {
			t.Errorf("%s: %s\nwant %s", c.name, got, c.want)
		}
	}
}

// TestNoSuchHost checks that a plan that names a nonexistent host is rejected before it runs.
func TestNoSuchHost(t *testing.T) {
	net, _ := netsim.New(netsim.Config{Seed: 1, Hosts: 1, Sites: netsim.Fixed(time.Millisecond)})
	var plan sim.Plan
	if err := plan.UnmarshalText([]byte("calm 10s\nend 11s\nfault full-disk 2s 3s hosts=1,9\n")); err != nil {
		t.Fatal(err)
	}
	seats := []sim.Seat{{New: func(uint32) sim.Process { return &saver{} }}}
	if _, err := sim.New(sim.Config{Seed: 1, Seats: seats, Net: net, Catalog: sim.Catalog{Fault: New}, Plan: plan}); err == nil || !strings.Contains(err.Error(), "(full-disk): hosts: there is no host 9") {
		t.Error(err)
	}
}
