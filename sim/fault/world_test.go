package fault

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// chatter sends its wall time to its neighbour ten times a second, on both channels, and commits it to disk.
type chatter struct {
	peer step.Addr
	conn step.Conn
	n    uint64
}

func (*chatter) Inspect(string) []byte { return nil }

func (c *chatter) Step(now step.Now, in step.Input, out *step.Effects) {
	switch x := in.(type) {
	case *step.Boot:
		c.conn = out.Dial(c.peer)
		out.SetTimer(1, 100*time.Millisecond)
	case *step.ConnDown:
		if x.Conn == c.conn {
			c.conn = out.Dial(c.peer)
		}
	case *step.Timer:
		c.n++
		b := []byte(now.Wall.String() + " and sixty bytes more, so that there is a bit to flip somewhere")
		out.Send(c.conn, step.Reliable, b)
		out.Send(c.conn, step.Unreliable, b)
		out.Commit(c.n, false, []step.Record{{Key: fmt.Sprint("clock/", c.n), Value: b}}, nil)
		out.Run(c.n, []string{"job", step.Fetch}[c.n%2], nil)
		out.SetTimer(1, 100*time.Millisecond)
	case *step.JobDone:
		if x.Err != "" || string(x.Out) != echoed {
			out.Commit(1<<32|x.ID, false, []step.Record{{Key: "bad job", Value: x.Out}}, nil)
		}
	}
}

const echoed = "an output"

// echo is a runner whose jobs and downloads all have the same output.
type echo struct{}

func (echo) Do(*step.Run) ([]byte, uint64, bool, error) { return []byte(echoed), 1, true, nil }

// Serve makes echo a static host too.
func (echo) Serve(_ string, _ time.Duration, f sim.HostingFault) ([]byte, bool) {
	if f.Serves == ServesNothing {
		return nil, true
	}
	return []byte(echoed), true
}

func run(t *testing.T, faults []sim.Window) *sim.Result {
	t.Helper()
	const hosts = 40
	net, err := netsim.New(netsim.Config{Seed: 1, Hosts: hosts, NAT: netsim.UsualNATs(), Sites: netsim.Fixed(20 * time.Millisecond)})
	if err != nil {
		t.Fatal(err)
	}
	seats := make([]sim.Seat, hosts)
	for i := range seats {
		seats[i].Device = "echo"
		seats[i].New = func(uint32) sim.Process { return &chatter{peer: step.Addr((i+7)%hosts + 1)} }
	}
	w, err := sim.New(sim.Config{Seed: 1, Seats: seats, Net: net, Catalog: sim.Catalog{Fault: New}, Static: echo{},
		Devices: map[string]sim.Device{"echo": {Runner: echo{}, Start: 50 * time.Millisecond}},
		Plan:    sim.Plan{Faults: faults, Calm: 10 * time.Second, End: 12 * time.Second}})
	if err != nil {
		t.Fatal(err)
	}
	return w.Run()
}

// TestEveryFaultBites checks that each kind has its intended effect, counted under its cause, and that a fault that
// affects no link counts nothing.
func TestEveryFaultBites(t *testing.T) {
	counts := map[string]string{
		kindPartition: "packets lost: cut", kindOneWay: "packets lost: cut", kindPartial: "packets lost: cut", kindOffline: "packets lost: cut", kindLossy: "packets lost: loss", kindSlow: "packets delayed", kindDuplicate: "packets doubled",
		kindCorrupt: "packets altered", kindReorder: "packets reordered", kindTabCrash: "tab crashes", kindPowerLoss: "power losses", kindTornStep: "torn steps",
		kindLostDisk: "disks lost", kindFullDisk: "commits refused", kindBadDisk: "records damaged", kindClockSkew: "clocks moved", kindClockJump: "clocks moved",
		kindHold:    "packets held",
		kindGPULoss: "jobs failed", kindPoisonedModel: "models altered", kindBadHosting: "downloads failed",
		kindRebind:    "connections lost",
		kindNewerDisk: "disks stamped",
		kindHiddenTab: "timers held up", kindFrozenTab: "inputs held up", kindClosedTab: "tab crashes", kindLateTab: "tab crashes",
		kindRestoredDisk: "disks restored", kindStalledDisk: "commits held up", kindSleep: "clocks stopped",
	}
	plain := run(t, nil)
	for _, kind := range Kinds() {
		windows, err := decode(t, kind, examples()[kind]).Windows(env(), stream(3))
		if err != nil {
			t.Fatal(err)
		}
		r := run(t, windows)
		if got := r.Ledger.Kind(kind); got[counts[kind]] == 0 {
			t.Errorf("%s did %v, not %q", kind, got, counts[kind])
		}
		if r.Digest == plain.Digest {
			t.Errorf("%s left the run as it was", kind)
		}
		if r.Outcome == sim.Invalid || r.Outcome == sim.Fail {
			t.Errorf("%s: the run is %s: %s", kind, r.Outcome, r.Why)
		}
	}
}

// TestFaultsEnd checks that a fault has no effect outside its window, although there is traffic before and after.
func TestFaultsEnd(t *testing.T) {
	for _, kind := range []string{kindPartition, kindLossy, kindSlow, kindDuplicate, kindCorrupt, kindReorder, kindHold, kindOneWay, kindPartial, kindOffline} {
		windows, err := decode(t, kind, examples()[kind]).Windows(env(), stream(3))
		if err != nil {
			t.Fatal(err)
		}
		windows = windows[:1]
		windows[0].Begin, windows[0].End = 1005*time.Millisecond, 1006*time.Millisecond // there is no traffic at that time
		r := run(t, windows)
		if got := r.Ledger.Kind(kind); len(got) != 0 {
			t.Errorf("%s within a silent millisecond did %v", kind, got)
		}
	}
}

// TestDeviceFaultsHitTheirWindow checks which jobs are affected. A host starts a download at 100, 300, … ms and a job at
// 200, 400, … ms, each of which takes 50 ms.
func TestDeviceFaultsHitTheirWindow(t *testing.T) {
	for _, c := range []struct {
		kind             string
		begin, end, want int64
	}{
		{kindGPULoss, 1020, 1021, 1}, {kindGPULoss, 990, 1010, 1}, {kindGPULoss, 1060, 1190, 0}, {kindGPULoss, 990, 1990, 5},
		{kindPoisonedModel, 1090, 1110, 1}, {kindPoisonedModel, 1120, 1290, 0},
	} {
		w := sim.Window{Kind: c.kind, Begin: time.Duration(c.begin) * time.Millisecond, End: time.Duration(c.end) * time.Millisecond, Args: []sim.Arg{{Name: "hosts", Value: "3"}}}
		if got := run(t, []sim.Window{w}).Ledger.Causes[0].Total(); got != c.want {
			t.Errorf("%s from %v to %v hit %d jobs, want %d", c.kind, w.Begin, w.End, got, c.want)
		}
	}
}

// TestALoneFaultKeepsItsLuck checks that a lossy window drops the same packets whether or not there is another window.
func TestALoneFaultKeepsItsLuck(t *testing.T) {
	lossy := sim.Window{Kind: kindLossy, Begin: time.Second, End: 4 * time.Second, Args: []sim.Arg{{Name: "hosts", Value: "1-10"}, {Name: "loss", Value: "0.3"}}}
	other := sim.Window{Kind: kindLossy, Begin: time.Second, End: 4 * time.Second, Args: []sim.Arg{{Name: "hosts", Value: "30-33"}, {Name: "loss", Value: "0.5"}}}
	jump := sim.Window{Kind: kindClockJump, Begin: 2 * time.Second, End: 2 * time.Second, Args: []sim.Arg{{Name: "hosts", Value: "20"}, {Name: "jump", Value: "1h0m0s"}}}
	alone := run(t, []sim.Window{lossy}).Ledger.Causes
	beside := run(t, []sim.Window{other, jump, lossy}).Ledger.Causes
	i := slices.IndexFunc(beside, func(c sim.CauseCount) bool { return c.Cause == 3 })
	if a, b := alone[0].Counts["packets lost: loss"], beside[i].Counts["packets lost: loss"]; a == 0 || a != b {
		t.Errorf("it lost %d alone and %d beside others", a, b)
	}
}
