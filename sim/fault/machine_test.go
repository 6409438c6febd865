package fault

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// scribe starts a job of 2.5 s at boot, and commits a record in each of its first three seconds.
type scribe struct{ written uint64 }

func (*scribe) Inspect(string) []byte { return nil }

func (s *scribe) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in.(type) {
	case *step.Boot:
		out.Run(1, "job", nil)
		out.SetTimer(1, time.Second)
	case *step.Timer:
		s.written++
		out.Commit(s.written, false, []step.Record{{Key: fmt.Sprint(s.written)}, {Key: "beacon/x"}}, nil)
		if s.written < 3 {
			out.SetTimer(1, time.Second)
		}
	}
}

// machineDiary records the inputs of host 1: the true time, with the monotonic time or the keys on the disk.
type machineDiary struct {
	diary
	t              *testing.T
	booted, offset time.Duration
}

func (d *machineDiary) Wants() sim.Kinds { return d.kinds | sim.OnBoot }

func (d *machineDiary) Observe(e *sim.Event) {
	if e.Host != 1 {
		return
	}
	const grain = 100 * time.Millisecond
	what := e.Now.Mono.Round(grain).String()
	boot, isBoot := e.Input.(*step.Boot)
	if isBoot {
		d.booted, d.offset = e.Key.At, e.Now.Wall-e.Key.At
		var keys []string
		for _, r := range boot.Disk {
			keys = append(keys, r.Key)
		}
		what = fmt.Sprint(keys)
	}
	if d.booted+e.SinceBoot() != e.Key.At || e.Now.Wall-d.offset != e.Key.At {
		d.t.Errorf("at %v the clocks show %+v, after a sleep of %v", e.Key.At, e.Now, e.Slept)
	}
	if e.Kind&d.kinds != 0 && e.Key.At > 0 {
		d.lines = append(d.lines, fmt.Sprint(e.Key.At.Round(grain), "=", what))
	}
}

func TestSleepsStallsAndRestores(t *testing.T) {
	for _, c := range []struct {
		kinds        sim.Kinds
		faults, want string
	}{
		{sim.OnTimer | sim.OnJobDone, "sleep 1.5s 4.5s hosts=1", "1s=1s 5s=2s 5.5s=2.5s 6s=3s"},
		{sim.OnTimer, "sleep 1.2s 1.4s hosts=1;sleep 1.5s 3s hosts=1;sleep 2.5s 4s hosts=1", "1s=1s 4.7s=2s 5.7s=3s"},
		{sim.OnTimer, "sleep 0s 9s hosts=1 after timer nth=1 on=1 for=3s", "1s=1s 5s=2s 6s=3s"},
		{sim.OnTimer, "sleep 1.5s 9s hosts=1;tab-crash 3s 4s hosts=1", "1s=1s 5s=1s 6s=2s 7s=3s"},
		{sim.OnTimer | sim.OnCommitted, "stalled-disk 1.5s 5s hosts=1", "1s=1s 1s=1s 2s=2s 3s=3s 5s=5s 5s=5s"},
		{sim.OnCommitted, "stalled-disk 1.5s 4s hosts=1;stalled-disk 2.5s 6s hosts=1", "1s=1s 6s=6s 6s=6s"},
		{sim.OnBoot | sim.OnCommitted, "stalled-disk 1.5s 5.5s hosts=1;tab-crash 2.5s 4s hosts=1", "1s=1s 4s=[1 beacon/x] 5.5s=1.5s 6s=2s 7s=3s"},
		{sim.OnBoot, "stalled-disk 1.5s 9s hosts=1;power-loss 8s 9s hosts=1", "9s=[]"},
		{sim.OnBoot, "restored-disk 4s 5s hosts=1 backup=2.5s", "5s=[1 2]"},
		{sim.OnBoot, "restored-disk 2.5s 9s hosts=1 backup=1.5s after committed nth=1 on=1 for=1s", "4s=[1]"},
		{sim.OnBoot, "lost-disk 3.5s 6s hosts=1;restored-disk 4s 5s hosts=1 backup=2.5s", "6s=[1 2]"},
	} {
		for _, workers := range []int{0, 2} {
			d := &machineDiary{diary: diary{kinds: c.kinds}, t: t}
			runScribes(t, c.faults, workers, d)
			if got := strings.Join(d.lines, " "); got != c.want {
				t.Errorf("%s, %d workers: want %s, got %s", c.faults, workers, c.want, got)
			}
		}
	}
}

func runScribes(t *testing.T, faults string, workers int, observer sim.Checker) {
	t.Helper()
	net, err := netsim.New(netsim.Config{Seed: 1, Hosts: 2, Sites: netsim.Fixed(20 * time.Millisecond)})
	if err != nil {
		t.Fatal(err)
	}
	var plan sim.Plan
	err = plan.UnmarshalText([]byte("calm 10s\nend 11s\nfault " + strings.ReplaceAll(faults, ";", "\nfault ")))
	if err != nil {
		t.Fatal(err)
	}
	seat := sim.Seat{Device: "echo", New: func(uint32) sim.Process { return &scribe{} }}
	w, err := sim.New(sim.Config{
		Seed: 1, Seats: []sim.Seat{seat, seat}, Net: net, Catalog: sim.Catalog{Fault: New}, Plan: plan, Workers: workers,
		Devices: map[string]sim.Device{"echo": {Runner: echo{}, Start: 2500 * time.Millisecond}}, Checkers: []sim.Checker{observer},
	})
	if err != nil {
		t.Fatal(err)
	}
	w.Run()
}

func TestBackupMustPrecedeRestore(t *testing.T) {
	_, ofSpec := decode(t, kindRestoredDisk, "share: 1\nbegin: 1s\nend: 9s\nbackup: 2s\nrestart: {least: 1s}").Windows(env(), stream(1))
	_, ofPlan := New(window(When{Begin: time.Second, End: 3 * time.Second}, &restoredDiskFault{hosts: netsim.Hosts(1), backup: 2 * time.Second}))
	for _, err := range []error{ofSpec, ofPlan} {
		if err == nil || !strings.Contains(err.Error(), "backup: 2s is not between") {
			t.Errorf("got %v", err)
		}
	}
}
