package fault

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
	"gonum.org/v1/gonum/stat/distuv"
)

// TestSessionsAreWeibull checks that each decile of the distribution holds a tenth of the sampled sessions, by a
// chi-squared test at a significance level of one in a million.
func TestSessionsAreWeibull(t *testing.T) {
	const draws, parts = 20_000, 10
	for tab, scale := range map[string]time.Duration{"visitor": 4 * time.Minute, "work": time.Hour, "pinned": 5 * time.Hour} {
		got, err := (&ClosedTabSpec{Tab: tab}).scale()
		if err != nil || got != scale {
			t.Fatalf("%s: %v, %v", tab, got, err)
		}
		want, r, n := distuv.Weibull{K: 0.6, Lambda: scale.Seconds()}, stream(7), [parts]float64{}
		for range draws {
			n[int(parts*want.CDF(sessionLength(r, got).Seconds()))]++
		}
		chi := 0.0
		for _, n := range n {
			chi += math.Pow(n-draws/parts, 2) / (draws / parts)
		}
		if p := (distuv.ChiSquared{K: parts - 1}).Survival(chi); p < 1e-6 {
			t.Errorf("%s: tenths of the distribution have %v sessions, which has a chance of %.1e", tab, n, p)
		}
	}
}

// TestTabsLiveApart checks that extra sessions of one tab do not shift the sessions of another.
func TestTabsLiveApart(t *testing.T) {
	draw := func(hosts netsim.HostSet) []sim.Window {
		s := &ClosedTabSpec{Who: Who{Hosts: hosts}, When: When{Begin: 0, End: 10 * time.Second}, Scale: time.Second, Restart: Restart{Least: time.Second}}
		all, err := s.Windows(env(), stream(1))
		if err != nil {
			t.Fatal(err)
		}
		return slices.DeleteFunc(all, func(w sim.Window) bool { return !Hosts(w).Has(hosts.Max()) })
	}
	a, b := draw(netsim.Hosts(3, 8)), draw(netsim.Hosts(5, 8))
	if len(a) == 0 || !slices.EqualFunc(a, b, func(a, b sim.Window) bool { return a.Begin == b.Begin && a.End == b.End }) {
		t.Errorf("tab 8 is closed at %v beside one and at %v beside another", a, b)
	}
}

// ticker sets a timer ten times a second, records when it fires, and sends a packet to its neighbour.
type ticker struct {
	peer  step.Addr
	conn  step.Conn
	fired *[]time.Duration
	heard *[]time.Duration
	downs *[]time.Duration
}

func (*ticker) Inspect(string) []byte { return nil }

func (c *ticker) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in.(type) {
	case *step.Boot:
		c.conn = out.Dial(c.peer)
	case *step.Timer:
		*c.fired = append(*c.fired, now.Mono)
		out.Send(c.conn, step.Reliable, []byte("tick"))
	case *step.Packet:
		*c.heard = append(*c.heard, now.Mono)
		return
	case *step.ConnDown:
		*c.downs = append(*c.downs, now.Mono)
		return
	default:
		return
	}
	out.SetTimer(1, 100*time.Millisecond)
}

// background runs two hosts. The first goes to the background at 10 s for a while, optionally with other faults.
func background(t *testing.T, kind string, length time.Duration, beside ...sim.Window) (fired, heard, downs []time.Duration) {
	t.Helper()
	net, err := netsim.New(netsim.Config{Seed: 1, Hosts: 2, Sites: netsim.Fixed(20 * time.Millisecond)})
	if err != nil {
		t.Fatal(err)
	}
	var other [3][]time.Duration
	fault := sim.Window{Kind: kind, Begin: 10 * time.Second, End: 10*time.Second + length, Args: []sim.Arg{{Name: "hosts", Value: "1"}}}
	w, err := sim.New(sim.Config{Seed: 1, Net: net, Catalog: sim.Catalog{Fault: New}, Plan: sim.Plan{Faults: append(beside, fault), Calm: fault.End, End: fault.End + 5*time.Second},
		Seats: []sim.Seat{
			{New: func(uint32) sim.Process { return &ticker{peer: 2, fired: &fired, heard: &heard, downs: &downs} }},
			{New: func(uint32) sim.Process {
				return &ticker{peer: 1, fired: &other[0], heard: &other[1], downs: &other[2]}
			}},
		}})
	if err != nil {
		t.Fatal(err)
	}
	if r := w.Run(); r.Outcome == sim.Fail || r.Outcome == sim.Invalid {
		t.Fatalf("%s: %s", r.Outcome, r.Why)
	}
	return fired, heard, downs
}

func within(times []time.Duration, from, to time.Duration) (n int) {
	for _, at := range times {
		if at >= from && at < to {
			n++
		}
	}
	return n
}

// TestHiddenTabs checks that timers fire ten times a second in the foreground, once a second in the background, once a
// minute after five minutes, and immediately on return to the foreground. Packets are never delayed.
func TestHiddenTabs(t *testing.T) {
	const s = time.Second
	fired, heard, _ := background(t, kindHiddenTab, 485*s)
	for _, c := range []struct{ from, to, least, most time.Duration }{
		{1 * s, 10 * s, 89, 91}, {11 * s, 310 * s, 298, 300}, {311 * s, 494 * s, 3, 3}, {494 * s, 496 * s, 10, 11}, {496 * s, 499 * s, 29, 31},
	} {
		if n := time.Duration(within(fired, c.from, c.to)); n < c.least || n > c.most {
			t.Errorf("%d timers fired from %v to %v, not %d to %d", n, c.from, c.to, c.least, c.most)
		}
	}
	if within(fired, 495*s, 495*s+1) != 1 {
		t.Error("the timer that was held up did not fire when the tab came to the front")
	}
	if n := within(heard, 311*s, 494*s); n < 1800 {
		t.Errorf("%d packets were heard in the background", n)
	}
}

// TestFrozenTabs checks that nothing runs in a frozen tab, that queued inputs are delivered afterwards, and that both
// ends lose their connections after 30 seconds.
func TestFrozenTabs(t *testing.T) {
	const s = time.Second
	for _, c := range []struct {
		length time.Duration
		heard  int
		downs  int
	}{{20 * s, 200, 0}, {50 * s, 300, 2}} {
		fired, heard, downs := background(t, kindFrozenTab, c.length)
		thaw := 10*s + c.length
		if n := within(fired, 10*s+1, thaw) + within(heard, 10*s+1, thaw); n > 0 {
			t.Errorf("%d steps were made in a frozen tab", n)
		}
		if n := within(heard, thaw, thaw+1); n < c.heard-2 || n > c.heard+2 || within(fired, thaw, thaw+1) != 1 {
			t.Errorf("after %v, %d packets were heard at once, not %d, and %d timers fired", c.length, n, c.heard, within(fired, thaw, thaw+1))
		}
		if len(downs) != c.downs {
			t.Errorf("after %v connections were lost at %v", c.length, downs)
		}
	}
}

// TestReopenedTabsAreAwake checks that a frozen tab that is closed and reopened runs, and keeps its new connections.
func TestReopenedTabsAreAwake(t *testing.T) {
	const s = time.Second
	closed := sim.Window{Kind: kindClosedTab, Begin: 20 * s, End: 21 * s, Args: []sim.Arg{{Name: "hosts", Value: "1"}}}
	fired, heard, downs := background(t, kindFrozenTab, 50*s, closed)
	const first, second = 100, 440 // timers until the tab froze, and from when it opened again until the end
	if n := len(fired); n < first+second-3 || n > first+second || len(heard) > first || len(downs) > 0 {
		t.Errorf("%d timers fired, not %d, %d packets were heard, and connections were lost at %v", n, first+second, len(heard), downs)
	}
}
