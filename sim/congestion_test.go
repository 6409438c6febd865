package sim

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// bulkSender dials its peers, and sends each the same messages as its credit allows, after an optional pause before the last.
// Then it closes the connection.
type bulkSender struct {
	peers   []HostID
	sizes   []int
	channel step.Channel
	pause   time.Duration
	sent    map[step.Conn]int
	credit  map[step.Conn]int
	failed  bool // a connection has ended for another reason than a close
}

func (*bulkSender) Inspect(string) []byte { return nil }

func (p *bulkSender) Step(_ step.Now, in step.Input, out *step.Effects) {
	var c step.Conn
	paused := p.pause > 0
	switch in := in.(type) {
	case *step.Boot:
		p.sent, p.credit = map[step.Conn]int{}, map[step.Conn]int{}
		for _, peer := range p.peers {
			out.Dial(AddrOf(peer))
		}
		return
	case *step.ConnUp:
		c = in.Conn
		p.credit[c] = step.SendCredit
	case *step.Drained:
		c = in.Conn
		p.credit[c] += step.SendCredit
	case *step.Timer:
		c = step.Conn(in.ID)
		paused = false
	case *step.ConnDown:
		p.failed = p.failed || in.Reason != step.Closed
		return
	default:
		return
	}
	for ; p.sent[c] < len(p.sizes) && p.credit[c] > 0; p.sent[c]++ {
		if paused && p.sent[c] == len(p.sizes)-1 {
			out.SetTimer(step.TimerID(c), p.pause)
			return
		}
		out.Send(c, p.channel, make([]byte, p.sizes[p.sent[c]]))
		p.credit[c] -= p.sizes[p.sent[c]]
	}
	if p.sent[c] == len(p.sizes) && p.channel == step.Reliable {
		out.Close(c)
	}
}

// bulkReceiver records the sizes and times of messages, and why its connection ended.
type bulkReceiver struct {
	sizes  []int
	times  []time.Duration
	reason step.DownReason
	opened bool
	ended  bool
}

func (*bulkReceiver) Inspect(string) []byte { return nil }

func (p *bulkReceiver) Step(now step.Now, in step.Input, _ *step.Effects) {
	switch in := in.(type) {
	case *step.ConnUp:
		p.opened = true
	case *step.Packet:
		p.sizes = append(p.sizes, len(in.Bytes))
		p.times = append(p.times, now.Mono)
	case *step.ConnDown:
		p.reason, p.ended = in.Reason, true
	}
}

func (p *bulkReceiver) last() time.Duration { return p.times[len(p.times)-1] }

// bulkNetwork returns a network with congestion control and a round trip of 40 ms.
func bulkNetwork(t fataler, c netsim.Config) *netsim.Network {
	c.Sites, c.Queue = netsim.Fixed(20*time.Millisecond), 1<<20
	c.Hosts, c.Congestion = max(c.Hosts, 2), max(c.Congestion, netsim.SCTP)
	net, err := netsim.New(c)
	if err != nil {
		t.Fatal(err)
	}
	return net
}

// cutLink is a fault that applies a rule to the packets of host 1.
type cutLink netsim.Rule

func (cutLink) Name() string { return "link" }
func (cutLink) End(w *World) { w.Net().Remove(w.Cause()) }
func (f cutLink) Begin(w *World) {
	f.From, f.To = netsim.Hosts(1), netsim.Hosts(2)
	w.Net().Add(w.Cause(), netsim.Rule(f))
}

func bulkConfig(net *netsim.Network, processes ...Process) Config {
	c := Config{Net: net, Plan: Plan{Calm: 2 * time.Minute, End: 5 * time.Minute}}
	for _, p := range processes {
		c.Seats = append(c.Seats, Seat{New: func(uint32) Process { return p }})
	}
	return c
}

func withLinkFault(c Config, rule netsim.Rule, begin, end time.Duration) Config {
	c.Plan.Faults = []Window{{Kind: "link", Begin: begin, End: end}}
	c.Catalog.Fault = func(Window) (Fault, error) { return cutLink(rule), nil }
	return c
}

func megabytes(n int) []int { return slices.Repeat([]int{50_000}, 20*n) }

// Whatever is lost, held or cut for a while, every message arrives once and in order, the close comes last, and nothing
// is faster than the links.
func TestStreamDeliversInOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rates := rapid.SampledFrom([]float64{0, 1e6, 2e7})
		c := netsim.Config{Seed: rapid.Uint64().Draw(t, "seed"), Jitter: 0.3, Reorder: 0.05, Up: rates.Draw(t, "up"), Down: rates.Draw(t, "down"),
			Loss: rapid.SampledFrom([]float64{0, 0.01, 0.1}).Draw(t, "loss")}
		c.Congestion = rapid.SampledFrom([]netsim.Congestion{netsim.SCTP, netsim.DCSCTP}).Draw(t, "congestion")
		c.Packets = c.Congestion == netsim.DCSCTP && rapid.Bool().Draw(t, "packets")
		a := &bulkSender{peers: []HostID{2}, channel: step.Reliable, sizes: rapid.SliceOfN(rapid.IntRange(0, 70_000), 1, 30).Draw(t, "sizes")}
		b := &bulkReceiver{}
		rule := rapid.SampledFrom([]netsim.Rule{{Cut: true}, {Loss: 0.4}, {Corrupt: 0.3}, {Until: 3 * time.Second}, {Slow: 20}, {Bandwidth: 1e5}}).Draw(t, "rule")
		begin := time.Duration(rapid.IntRange(50, 1000).Draw(t, "begin")) * time.Millisecond
		r := carryOut(t, withLinkFault(bulkConfig(bulkNetwork(t, c), a, b), rule, begin, begin+4*time.Second))
		if r.Broke == "" && !b.opened && a.failed {
			t.Skip("the handshake timed out, and the dialer was told so")
		}
		if r.Broke != "" || !slices.Equal(b.sizes, a.sizes) || !b.ended || b.reason != step.Closed {
			t.Fatalf("got %v, ended %v with %v. %s", b.sizes, b.ended, b.reason, r.Broke)
		}
		bits := 0.0
		for _, size := range a.sizes {
			bits += 8 * float64(size)
		}
		for _, rate := range []float64{c.Up, c.Down} {
			if rate > 0 && b.last().Seconds() < bits/rate {
				t.Fatalf("%v bits took %v at %v bit/s", bits, b.last(), rate)
			}
		}
	})
}

func TestStreamTimesOut(t *testing.T) {
	a, b := &bulkSender{peers: []HostID{2}, channel: step.Reliable, sizes: megabytes(2)}, &bulkReceiver{}
	carryOut(t, withLinkFault(bulkConfig(bulkNetwork(t, netsim.Config{Up: 1e6}), a, b), netsim.Rule{Cut: true}, time.Second, time.Minute))
	if !b.ended || b.reason != step.TimedOut || len(b.sizes) == len(a.sizes) {
		t.Errorf("%d messages; ended %v with %v", len(b.sizes), b.ended, b.reason)
	}
}

func TestStreamTakesNoEventPerSegment(t *testing.T) {
	events := func(sizes []int) uint64 {
		a := &bulkSender{peers: []HostID{2}, channel: step.Reliable, sizes: sizes}
		return carryOut(t, bulkConfig(bulkNetwork(t, netsim.Config{Up: 2e7, Down: 5e7}), a, &bulkReceiver{})).Events
	}
	got, segments := events(megabytes(5))-events([]int{1}), uint64(5e6)/netsim.SegmentBytes
	if got > segments/10 {
		t.Errorf("%d events for %d segments", got, segments)
	}
}

// Four connections that share a link of 8 Mbit/s finish together, when it has carried all their data and headers.
func TestConnectionsShareLinks(t *testing.T) {
	least := 4 * time.Second * (netsim.SegmentBytes + 65) / netsim.SegmentBytes
	check := func(link string, finished time.Duration) {
		if finished < least*8/10 || finished > least*11/10 {
			t.Errorf("%s: a connection finished after %v (want about %v)", link, finished, least)
		}
	}
	receivers := []*bulkReceiver{{}, {}, {}, {}}
	a := &bulkSender{peers: []HostID{2, 3, 4, 5}, channel: step.Reliable, sizes: megabytes(1)}
	carryOut(t, bulkConfig(bulkNetwork(t, netsim.Config{Hosts: 5, Up: 8e6}), a, receivers[0], receivers[1], receivers[2], receivers[3]))
	for _, b := range receivers {
		check("uplink", b.last())
	}
	b := &bulkReceiver{}
	processes := []Process{b}
	for range 4 {
		processes = append(processes, &bulkSender{peers: []HostID{1}, channel: step.Reliable, sizes: megabytes(1)})
	}
	carryOut(t, bulkConfig(bulkNetwork(t, netsim.Config{Hosts: 5, Down: 8e6}), processes...))
	check("downlink", b.last())
}

// A slow link to one peer does not hold up another peer.
// refuser closes a connection at its first message.
type refuser struct{}

func (refuser) Inspect(string) []byte { return nil }

func (refuser) Step(_ step.Now, in step.Input, out *step.Effects) {
	if p, ok := in.(*step.Packet); ok {
		out.Close(p.Conn)
	}
}

func TestClosedConnectionAcknowledgesNothing(t *testing.T) {
	busyUntil := func(receiver Process) time.Duration {
		net := bulkNetwork(t, netsim.Config{Down: 1e6})
		if err := net.SetRates(2, 64e3, 0); err != nil {
			t.Fatal(err)
		}
		sender := &bulkSender{peers: []HostID{2}, channel: step.Reliable, sizes: slices.Repeat([]int{1}, 4000)}
		carryOut(t, bulkConfig(net, sender, receiver))
		return net.PathFree(2, 1)
	}
	if open, closed := busyUntil(&bulkReceiver{}), busyUntil(refuser{}); open < 30*time.Second || closed > 3*time.Second {
		t.Errorf("acknowledgements fill the uplink until %v, and until %v if the receiver closes the connection", open, closed)
	}
}

func TestPairLimit(t *testing.T) {
	net := bulkNetwork(t, netsim.Config{Hosts: 3, Up: 8e7})
	if err := net.LimitPairs(netsim.Hosts(1), netsim.Hosts(2), 1e6); err != nil {
		t.Fatal(err)
	}
	slow, fast := &bulkReceiver{}, &bulkReceiver{}
	carryOut(t, bulkConfig(net, &bulkSender{peers: []HostID{2, 3}, channel: step.Reliable, sizes: megabytes(1)}, slow, fast))
	if slow.last() < 8*time.Second || slow.last() > 9*time.Second || fast.last() > time.Second {
		t.Errorf("1 MB took %v at 1 Mbit/s, and %v at 80", slow.last(), fast.last())
	}
}

func TestWindowRestartsAfterIdling(t *testing.T) {
	lastMessage := func(model netsim.Congestion, pause time.Duration) time.Duration {
		a, b := &bulkSender{peers: []HostID{2}, channel: step.Reliable, sizes: megabytes(1), pause: pause}, &bulkReceiver{}
		carryOut(t, bulkConfig(bulkNetwork(t, netsim.Config{Congestion: model}), a, b))
		return b.last() - b.times[len(b.times)-2] - pause
	}
	brief, long, kept := lastMessage(netsim.SCTP, time.Second/2), lastMessage(netsim.SCTP, time.Minute), lastMessage(netsim.SCTPWithoutRestart, time.Minute)
	if kept != brief || long < brief+3*40*time.Millisecond {
		t.Errorf("50 kB took %v after a brief pause, %v after a long one, and %v without restart", brief, long, kept)
	}
}

// A lone message is lost at 1.04 s. A native host probes after two round trips and a delayed acknowledgement, while a tab
// waits for its timeout.
func TestTabSendsNoProbe(t *testing.T) {
	arrival := func(native netsim.HostSet) time.Duration {
		a, b := &bulkSender{peers: []HostID{2}, channel: step.Reliable, sizes: []int{100}, pause: time.Second}, &bulkReceiver{}
		net := bulkNetwork(t, netsim.Config{Congestion: netsim.DCSCTP, Native: &native})
		carryOut(t, withLinkFault(bulkConfig(net, a, b), netsim.Rule{Cut: true}, time.Second, 1200*time.Millisecond))
		return b.last()
	}
	tab, native := arrival(netsim.Hosts(2)), arrival(netsim.Hosts(1))
	if want := (400 - 280) * time.Millisecond; tab-native != want {
		t.Errorf("it arrived at %v from a tab, and at %v from a native host (want %v sooner)", tab, native, want)
	}
}

// During a cut from 1 s to 6 s, a tab's timeouts are 0.4, 0.8, 1.6 and then 3.2 s, unless the limit is lower.
func TestTabTimeoutLimitsTheBackoff(t *testing.T) {
	gain := func(native netsim.HostSet) time.Duration {
		arrival := func(limit time.Duration) time.Duration {
			a, b := &bulkSender{peers: []HostID{2}, channel: step.Reliable, sizes: []int{100}, pause: time.Second}, &bulkReceiver{}
			net := bulkNetwork(t, netsim.Config{Congestion: netsim.DCSCTP, Native: &native, TabTimeout: limit})
			carryOut(t, withLinkFault(bulkConfig(net, a, b), netsim.Rule{Cut: true}, time.Second, 6*time.Second))
			return b.last()
		}
		return arrival(0) - arrival(3*time.Second)
	}
	if tab, native := gain(netsim.Hosts(2)), gain(netsim.Hosts(1)); tab != 200*time.Millisecond || native != 0 {
		t.Errorf("a limit of 3 s makes a tab's message arrive %v sooner, and a native host's %v; want 200ms and 0s", tab, native)
	}
}

// An unreliable message of ten segments survives 10 % loss with probability 0.9^10 = 0.35.
func TestDatagramLosesSegments(t *testing.T) {
	a, b := &bulkSender{peers: []HostID{2}, channel: step.Unreliable, sizes: slices.Repeat([]int{10 * netsim.SegmentBytes}, 1000)}, &bulkReceiver{}
	r := carryOut(t, bulkConfig(bulkNetwork(t, netsim.Config{Seed: 1, Up: 2e7, Loss: 0.1}), a, b))
	if got := len(b.sizes); got < 300 || got > 400 || r.Broke != "" {
		t.Errorf("%d of 1000 arrived. %s", got, r.Broke)
	}
}
