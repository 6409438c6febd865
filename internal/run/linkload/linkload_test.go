package linkload

import (
	"bytes"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const runEnd = 100 * time.Second

// burst is what a host sends to host 1 in one step.
type burst struct {
	from     sim.HostID
	at       time.Duration
	channel  step.Channel
	messages [][]byte
}

type sender struct {
	id     sim.HostID
	bursts []burst
	conn   step.Conn
}

func (*sender) Inspect(string) []byte { return nil }

func (p *sender) Step(_ step.Now, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		if p.id != 1 {
			p.conn = out.Dial(sim.AddrOf(1))
		}
		for i, b := range p.bursts {
			if b.from == p.id {
				out.SetTimer(step.TimerID(i+1), b.at)
			}
		}
	case *step.Timer:
		b := p.bursts[in.ID-1]
		for _, m := range b.messages {
			out.Send(p.conn, b.channel, m)
		}
	}
}

// testFault cuts or slows the links of host 2, or crashes host 1.
type testFault string

func (f testFault) Name() string     { return string(f) }
func (f testFault) End(w *sim.World) { w.Net().Remove(w.Cause()) }

func (f testFault) Begin(w *sim.World) {
	rule := netsim.Rule{From: netsim.Hosts(2), To: netsim.HostRange(1, 3), Both: true}
	switch f {
	case "crash":
		w.Crash(1, sim.TabCrash)
	case "cut":
		rule.Cut = true
	case "slow":
		rule.Bandwidth = 8000
	}
	w.Net().Add(w.Cause(), rule)
}

func record(t *testing.T, c netsim.Config, faults []sim.Window, bursts ...burst) *Recorder {
	t.Helper()
	c.Hosts, c.Sites, c.Header = 3, netsim.Fixed(10*time.Millisecond), 48
	net, err := netsim.New(c)
	if err != nil {
		t.Fatal(err)
	}
	r := New()
	config := sim.Config{
		Net: net, Links: r, Classify: wire.Class, Plan: sim.Plan{Faults: faults, Calm: runEnd, End: runEnd},
		Catalog: sim.Catalog{Fault: func(w sim.Window) (sim.Fault, error) { return testFault(w.Kind), nil }},
	}
	for id := range sim.HostID(c.Hosts) {
		config.Seats = append(config.Seats, sim.Seat{New: func(uint32) sim.Process { return &sender{id: id + 1, bursts: bursts} }})
	}
	w, err := sim.New(config)
	if err != nil {
		t.Fatal(err)
	}
	if res := w.Run(); res.Broke != "" {
		t.Fatal(res.Broke)
	}
	return r
}

func operation(n byte, size int) []byte { return bytes.Repeat([]byte{0x83, n}, size/2) }

func push(version uint8, ops ...[]byte) []byte {
	return wire.Append(nil, version, &wire.Push{Ops: ops})
}

func reliable(from sim.HostID, at time.Duration, messages ...[]byte) burst {
	return burst{from, at, step.Reliable, messages}
}

func wantNear(t *testing.T, what string, got, want float64) {
	t.Helper()
	if math.Abs(got-want) > want/100 {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// Two hosts send the same operations to a downlink of 8,000 bytes a second, one of them in fragments.
func TestFullDownlink(t *testing.T) {
	a, b, c := operation(1, 40_000), operation(2, 40_000), operation(3, 40_000)
	r := record(t, netsim.Config{Up: 1e8, Down: 64_000, Congestion: netsim.SCTP}, nil,
		reliable(2, time.Second, wire.Fragments(push(wire.V4, a, b, c))...),
		reliable(3, 12*time.Second, wire.Append(nil, wire.V4, &wire.Gossip{Ops: []wire.Payload{{Op: a}}})))
	down := Link{1, Down}
	u := r.Usage(down, time.Second, runEnd)
	wantNear(t, "fresh", u.Total.Fresh, 120_000)
	wantNear(t, "repeats", u.Total.Repeats, 40_000)
	wantNear(t, "headers", u.Total.Headers, 138*113)
	wantNear(t, "busy seconds", u.Busy*99, u.Total.All()/8000)
	wantNear(t, "delay", u.PeakDelay.Seconds(), float64(u.PeakQueued)/8000)
	wantNear(t, "acknowledgements", r.Usage(Link{1, Up}, time.Second, runEnd).Total.Acks, (28+24+18)*113)
	wantNear(t, "repeats on the later sender's uplink", r.Usage(Link{3, Up}, 0, runEnd).Total.Repeats, 40_000)
	const want = "host 1's downlink (64 kbit/s) carried 176 kB, was busy 22 % of the time, and queued up to 43.7 kB (5.464s): " +
		"68 % push, 23 % gossip, 9 % headers; 75 % from host 2, 25 % from host 3; 23 % repeats"
	if u.String() != want {
		t.Errorf("got  %v\nwant %s", u, want)
	}
	var carried float64
	for _, p := range r.Curve(down, 0, runEnd, 200) {
		carried += p.Throughput / 8 / 2
		if p.Throughput > 64_001 || p.Rate != 64_000 {
			t.Errorf("the downlink exceeds its rate: %+v", p)
		}
	}
	wantNear(t, "bytes under the curve", carried, u.Total.All())
	if unsent := r.Curve(Link{2, Up}, 0, runEnd, 100); unsent[0].Unsent != 0 || unsent[1].Unsent < 100_000 || unsent[99].Unsent != 0 {
		t.Errorf("unsent bytes at 0 s, 1 s and 99 s: %d, %d, %d", unsent[0].Unsent, unsent[1].Unsent, unsent[99].Unsent)
	}
	m := r.Messages(3, 1, 0, runEnd)[0]
	if m.OnDownlink < time.Second || m.InSendBuffer+m.OnUplink+m.InNetwork+m.OnDownlink != m.Arrived-m.Sent {
		t.Errorf("the later message did not wait on the downlink: %+v", m)
	}
}

func TestRepeatsInEveryFormat(t *testing.T) {
	o := operation(1, 10_000)
	frames := map[string][]byte{
		"version 1":        push(wire.V1, o),
		"version 2":        push(wire.V2, o),
		"page":             wire.Append(nil, wire.V3, &wire.Supply{Ops: [][]byte{o}}),
		"block of a file":  wire.Append(nil, wire.V4, &wire.Direct{Topic: []byte(contentTopic), Body: slices.Concat([]byte{contentBlock}, o)}),
		"chunk of a build": (&launcher.Frame{Kind: launcher.GiveChunk, Data: o}).Bytes(),
	}
	for name, frame := range frames {
		r := record(t, netsim.Config{}, nil, reliable(2, time.Second, frame), reliable(3, 2*time.Second, slices.Clone(frame)))
		u := r.Usage(Link{1, Down}, 0, runEnd)
		wantNear(t, name+", fresh", u.Total.Fresh, float64(len(frame)))
		wantNear(t, name+", repeats", u.Total.Repeats, float64(len(frame)))
	}
}

func TestFaultChangesAnUplinksRate(t *testing.T) {
	frame := push(wire.V4, operation(1, 5000))
	r := record(t, netsim.Config{Up: 1e6}, []sim.Window{{Kind: "slow", Begin: 10 * time.Second, End: 30 * time.Second}}, reliable(2, 11*time.Second, frame, frame))
	want := []Rate{{0, 1e6, 1e6, ""}, {10 * time.Second, 8000, 8000, "fault 1 (slow)"}, {30 * time.Second, 1e6, 1e6, ""}}
	u := r.Usage(Link{2, Up}, 0, runEnd)
	if !slices.Equal(u.Rates, want) {
		t.Errorf("got %v, want %v", u.Rates, want)
	}
	if other := r.Rates(Link{3, Up}, 15*time.Second, 20*time.Second); !slices.Equal(other, []Rate{{15 * time.Second, 1e6, 8000, ""}}) {
		t.Errorf("host 3 is slow only toward host 2, but has %v", other)
	}
	queued := float64(2 * (len(frame) + 48))
	wantNear(t, "queued bytes", float64(u.PeakQueued), queued)
	wantNear(t, "delay", u.PeakDelay.Seconds(), queued/1000)
	wantNear(t, "queued bytes 4 s later", float64(r.Curve(Link{2, Up}, 0, runEnd, 100)[15].Queued), queued-4000)
}

func TestCausesOfLosses(t *testing.T) {
	frame := push(wire.V4, operation(1, 1000))
	for _, congestion := range []netsim.Congestion{netsim.NoCongestion, netsim.DCSCTP} {
		for _, c := range []struct{ fault, unreliable, reliable, disconnect string }{
			{"cut", "dropped by fault 1 (cut)", "still in host 2's send buffer when the connection ended",
				"host 2's retransmissions went unacknowledged; the last lost packet was dropped by fault 1 (cut)"},
			{"crash", "dropped because host 1 was down or had restarted after fault 1 (crash)",
				"dropped because host 1 was down or had restarted after fault 1 (crash)", "host 1 was down after fault 1 (crash)"},
		} {
			r := record(t, netsim.Config{Congestion: congestion}, []sim.Window{{Kind: c.fault, Begin: time.Second, End: runEnd}},
				burst{2, 2 * time.Second, step.Unreliable, [][]byte{frame}}, reliable(2, 3*time.Second, frame))
			got := []string{r.LossOf(2, 1).String(), r.Messages(2, 1, 0, runEnd)[1].Loss.String(), r.Disconnects(2, 0, runEnd)[0].String()}
			if want := []string{c.unreliable, c.reliable, c.disconnect}; !slices.Equal(got, want) {
				t.Errorf("got  %q\nwant %q", got, want)
			}
		}
	}
}

func TestRetransmissions(t *testing.T) {
	frame := push(wire.V4, operation(1, 1000))
	for _, congestion := range []netsim.Congestion{netsim.NoCongestion, netsim.DCSCTP} {
		r := record(t, netsim.Config{Congestion: congestion}, []sim.Window{{Kind: "cut", Begin: time.Second, End: 5 * time.Second}}, reliable(2, 2*time.Second, frame))
		m, lost := r.Messages(2, 1, 0, runEnd)[0], len(r.Losses(1, 0, runEnd))
		if m.Loss != nil || m.Retransmissions != lost || m.InSendBuffer < 3*time.Second {
			t.Errorf("after %d losses: %+v", lost, m)
		}
		total := r.Usage(Link{2, Up}, 0, runEnd).Total
		wantNear(t, "fresh", total.Fresh, float64(len(frame)))
		wantNear(t, "retransmitted", total.Retransmitted, float64(lost*len(frame)))
	}
}
