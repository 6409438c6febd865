package sim

import (
	"fmt"
	"math"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// observationLog records everything that a checker can see, in order.
type observationLog struct {
	wants Kinds
	seen  []sight
}

type sight struct {
	Event
	body digest
}

func (c *observationLog) Name() string        { return "witness" }
func (c *observationLog) Wants() Kinds        { return c.wants }
func (c *observationLog) Verdict(End) Verdict { return Verdict{Checked: len(c.seen)} }

func (c *observationLog) Observe(e *Event) {
	s := sight{Event: *e}
	if e.Input != nil {
		s.body.mixBytes(appendInput(nil, e.Input))
	}
	if e.Effect != nil {
		s.body.mixBytes(appendEffect(nil, e.Effect))
	}
	if e.MessageHash != messageHashOf(e) {
		panic("wrong MessageHash at " + FormatEvent(e))
	}
	s.Input, s.Effect = nil, nil
	c.seen = append(c.seen, s)
}

func messageHashOf(e *Event) uint64 {
	switch e.Kind {
	case OnPacket:
		return hashBytes(e.Input.(*step.Packet).Bytes).a
	case OnSend:
		return hashBytes(e.Effect.(*step.Send).Bytes).a
	}
	return 0
}

func (c *observationLog) Sample(at time.Duration, v View) {
	for h := HostID(1); int(h) <= v.Hosts(); h++ {
		c.Observe(&Event{Key: Key{At: at}, Host: h, Life: v.Life(h), What: string(v.Inspect(h, "up")), Input: &step.Boot{Disk: v.Disk(h)}})
	}
}

// eagerProcess reacts to a packet by also setting a zero or near-zero timer, sending the same bytes to all peers, and
// reusing the bytes of its notes.
type eagerProcess struct {
	*restless
	count [1]byte
}

func (p *eagerProcess) Step(now step.Now, in step.Input, out *step.Effects) {
	if t, ok := in.(*step.Timer); ok && t.ID == 9 {
		p.count[0]++
		out.Note(step.NoteSynced).Data = p.count[:]
		return
	}
	p.restless.Step(now, in, out)
	switch in.(type) {
	case *step.Packet:
		out.SetTimer(9, time.Duration(p.r.IntN(2)))
	case *step.ConnUp:
		hello := []byte{200}
		for _, c := range p.conns {
			out.Send(c, step.Unreliable, hello)
		}
	}
}

// extendedChaos is chaos, plus the remaining fault actions on every second host.
type extendedChaos struct{ chaos }

func (c *extendedChaos) Begin(w *World) {
	c.chaos.Begin(w)
	for h := HostID(1); int(h) <= w.Hosts(); h += 2 {
		switch c.w.Kind {
		case "tear at once":
			w.TearNext(h, 0)
		case "tear soon":
			w.TearNext(h, w.Net().MinLatency()/2)
		case "tear later":
			w.TearNext(h, w.Net().MinLatency())
		case "reboot":
			w.Crash(h, PowerLoss)
			w.Boot(h, 0)
		case "hide":
			w.HideTab(h, 100*time.Millisecond)
		case "freeze":
			w.FreezeTab(h)
			w.Disconnect(h)
		case "fill":
			w.LimitDisk(h, DiskLimit{Room: 10})
		case "slow":
			w.Net().Add(w.Cause(), netsim.Rule{From: netsim.Hosts(h), To: netsim.HostRange(1, HostID(w.Hosts())), Bandwidth: 1e5, Dup: 0.2})
		}
	}
}

// Concurrent checkers, and the parallel engine with any number of workers, give the same result as the plain sequential
// engine and show checkers the same events in the same order. This covers windows from a nanosecond to longer than most timers, many simultaneous
// events, and faults at any time.
func TestEnginesAgree(t *testing.T) {
	faults := append([]string{"tear at once", "tear soon", "tear later", "reboot", "hide", "freeze", "fill", "slow"}, allFaults...)
	rapid.Check(t, func(t *rapid.T) {
		s := drawShape(t)
		s.hosts, s.size, s.end, s.poison = rapid.IntRange(2, 24).Draw(t, "more hosts"), min(s.size, 3000), 4*time.Second, true
		s.faults = rapid.SliceOfN(rapid.SampledFrom(faults), 0, 8).Draw(t, "more faults")
		if rapid.Bool().Draw(t, "ties") {
			s.net = netsim.Config{Loss: s.net.Loss, Congestion: s.net.Congestion}
		}
		const far = 100 * time.Millisecond
		near := rapid.SampledFrom([]time.Duration{far, far / 4, time.Millisecond, 1}).Draw(t, "least latency")
		s.net.Sites = &netsim.Sites{Names: []string{"a", "b"}, OneWay: [][]time.Duration{{far, near}, {far, far}}}
		if rapid.IntRange(0, 4).Draw(t, "stops") == 4 {
			s.until = &Key{At: far * time.Duration(rapid.IntRange(0, 30).Draw(t, "until")), Src: HostID(s.hosts / 2)}
		}
		wants := rapid.SampledFrom([]Kinds{^Kinds(0), OnNote | OnCrash}).Draw(t, "wants")
		keep, luck := rapid.SampledFrom([]int{1000, 0}).Draw(t, "hashes"), rapid.Uint64Range(0, 1).Draw(t, "luck")
		run := func(workers int, concurrent, batch bool) (*Result, []sight) {
			c, seen := restlessConfig(t, s), &observationLog{wants: wants}
			c.Workers, c.Checkers, c.KeepEvents, c.Perturb = workers, []Checker{seen}, keep, Perturb{luck, time.Second / 2}
			c.ConcurrentCheckers, c.BatchCheckers = concurrent, batch
			c.Catalog.Fault = func(f Window) (Fault, error) { return &extendedChaos{chaos{f}}, nil }
			for i, seat := range c.Seats {
				c.Seats[i].New = func(life uint32) Process { return &eagerProcess{restless: seat.New(life).(*restless)} }
			}
			return carryOut(t, c), seen.seen
		}
		want, wantSeen := run(0, false, false)
		got, seen := run(rapid.IntRange(0, 5).Draw(t, "workers"), rapid.Bool().Draw(t, "concurrent"), true)
		for i := range min(len(seen), len(wantSeen)) {
			if seen[i] != wantSeen[i] {
				t.Fatalf("event %d is %+v, want %+v", i, seen[i], wantSeen[i])
			}
		}
		a, b := reflect.ValueOf(*got), reflect.ValueOf(*want)
		for i := range a.NumField() {
			if !reflect.DeepEqual(a.Field(i).Interface(), b.Field(i).Interface()) {
				t.Fatalf("%s is %.2000s, want %.2000s", a.Type().Field(i).Name, fmt.Sprint(a.Field(i)), fmt.Sprint(b.Field(i)))
			}
		}
	})
}

func carryOut(t fataler, c Config) *Result {
	w, err := New(c)
	if err != nil {
		t.Fatal(err)
	}
	return w.Run()
}

// spinner waits, then takes a number of steps in zero time, and panics.
type spinner struct {
	wait  time.Duration
	steps int
}

func (*spinner) Inspect(string) []byte { return nil }

func (p *spinner) Step(_ step.Now, _ step.Input, out *step.Effects) {
	if p.steps--; p.steps < 0 {
		panic("dizzy")
	}
	out.SetTimer(0, p.wait)
	p.wait = 0
}

func spinners(t *testing.T, workers, steps int) Config {
	c := restlessConfig(t, restlessShape{hosts: 3})
	c.Workers, c.Plan.Scripts, c.Record = workers, nil, nil
	for i := range c.Seats {
		c.Seats[i] = Seat{New: func(uint32) Process { return &spinner{time.Duration(3 - i), steps} }}
	}
	return c
}

func TestFirstPanicOfAWindowIsTold(t *testing.T) {
	for _, steps := range []int{1, shardBatch + 10} {
		want, got := carryOut(t, spinners(t, 0, steps)), carryOut(t, spinners(t, 2, steps))
		if got.Outcome != Fail || got.Why != want.Why || !strings.HasPrefix(got.Why, "host 3 panicked") {
			t.Errorf("after %d steps: %v: %s, want %s", steps, got.Outcome, got.Why, want.Why)
		}
	}
}

func TestBoundsEndAWindowThatDoesNot(t *testing.T) {
	c := spinners(t, 2, 3*shardBatch)
	c.MaxEvents = 100
	if r := carryOut(t, c); r.Outcome != Unknown || r.Cut != "100 events are the bound" {
		t.Errorf("%v: %s", r.Outcome, r.Why)
	}
}

func TestWorkersAreRefused(t *testing.T) {
	taped := spinners(t, 1, 0)
	taped.Tape = &Recording{}
	for _, c := range []Config{spinners(t, -1, 0), spinners(t, MaxWorkers+1, 0), taped} {
		if _, err := New(c); err == nil || !strings.Contains(err.Error(), "Workers") {
			t.Errorf("%d workers: %v", c.Workers, err)
		}
	}
}

func TestWindowOutlastsAStint(t *testing.T) {
	events := func(workers int) uint64 {
		c := spinners(t, workers, 3*shardBatch)
		c.Until = &Key{At: 1, Src: math.MaxUint32}
		return carryOut(t, c).Events
	}
	if got, want := events(2), events(0); got != want {
		t.Errorf("%d events, want %d", got, want)
	}
}

// A panic in a checker or a client must reach the caller of Run, as in the sequential engine, so that a sweep can
// continue.
func TestPanicOfAWorkerIsTheCallers(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	var both sync.WaitGroup
	both.Add(min(2, runtime.GOMAXPROCS(0)))
	task := func() {
		both.Done()
		both.Wait()
		panic("dizzy")
	}
	c := newWorkerPool(2, []func(){task, task})
	defer c.close()
	defer func() {
		if r := fmt.Sprint(recover()); !strings.HasPrefix(r, "dizzy") || len(c.wake) > 0 && c.remaining.Load() != 0 {
			t.Errorf("%d tasks are left after %s", c.remaining.Load(), r)
		}
	}()
	c.round(true)
}
