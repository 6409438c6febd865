package sim

import (
	"encoding/binary"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

type numberedMessage struct {
	after   time.Duration // since the previous one, or since the connection came up
	channel step.Channel
	size    int // at least 2, for its number
}

// numberSender sends numbered messages to host 2, and then closes the connection.
type numberSender struct {
	messages []numberedMessage
	conn     step.Conn
	sent     int
}

func (*numberSender) Inspect(string) []byte { return nil }

func (p *numberSender) Step(_ step.Now, in step.Input, out *step.Effects) {
	switch in.(type) {
	case *step.Boot:
		p.conn = out.Dial(AddrOf(2))
	case *step.ConnUp:
		out.SetTimer(0, p.messages[0].after)
	case *step.Timer:
		m := p.messages[p.sent]
		b := make([]byte, m.size)
		binary.BigEndian.PutUint16(b, uint16(p.sent))
		out.Send(p.conn, m.channel, b)
		if p.sent++; p.sent < len(p.messages) {
			out.SetTimer(0, p.messages[p.sent].after)
		} else {
			out.Close(p.conn)
		}
	}
}

// numberReceiver is a bulkReceiver that also records the numbers of a numberSender.
type numberReceiver struct {
	bulkReceiver
	numbers []int
}

func (p *numberReceiver) Step(now step.Now, in step.Input, out *step.Effects) {
	p.bulkReceiver.Step(now, in, out)
	if m, ok := in.(*step.Packet); ok {
		p.numbers = append(p.numbers, int(binary.BigEndian.Uint16(m.Bytes)))
	}
}

// inBothGranularities runs a test for each model of a tab with a shared window.
func inBothGranularities(t *testing.T, test func(*testing.T, netsim.Config)) {
	for name, packets := range map[string]bool{"messages": false, "packets": true} {
		t.Run(name, func(t *testing.T) {
			test(t, netsim.Config{Congestion: netsim.DCSCTP, Packets: packets, SharedWindow: true})
		})
	}
}

func TestChannelsTakeTurnsByWholeMessages(t *testing.T) {
	inBothGranularities(t, func(t *testing.T, c netsim.Config) {
		file, frame := numberedMessage{0, step.Reliable, 30_000}, numberedMessage{0, step.Unreliable, 100}
		for shared, want := range map[bool][]int{true: {0, 3, 1, 4, 2, 5, 6}, false: {3, 4, 5, 6, 0, 1, 2}} {
			c.SharedWindow = shared
			a, b := &numberSender{messages: []numberedMessage{file, file, file, frame, frame, frame, frame}}, &numberReceiver{}
			carryOut(t, bulkConfig(bulkNetwork(t, c), a, b))
			if !slices.Equal(b.numbers, want) {
				t.Errorf("with a shared window %v, the order is %v (want %v)", shared, b.numbers, want)
			}
		}
	})
}

func TestServerSendsFramesFirst(t *testing.T) {
	inBothGranularities(t, func(t *testing.T, c netsim.Config) {
		c.Native = new(netsim.Hosts(1))
		file, frame := numberedMessage{0, step.Reliable, 30_000}, numberedMessage{0, step.Unreliable, 100}
		a, b := &numberSender{messages: []numberedMessage{file, file, frame, frame}}, &numberReceiver{}
		carryOut(t, bulkConfig(bulkNetwork(t, c), a, b))
		if want := []int{0, 2, 3, 1}; !slices.Equal(b.numbers, want) {
			t.Errorf("the order is %v (want %v)", b.numbers, want)
		}
	})
}

// A frame is lost at 1.04 s. It is not sent again, and the reliable message after it does not wait.
func TestLostFrameHoldsUpNoMessage(t *testing.T) {
	inBothGranularities(t, func(t *testing.T, c netsim.Config) {
		a := &numberSender{messages: []numberedMessage{{time.Second, step.Unreliable, 100}, {20 * time.Millisecond, step.Reliable, 100}}}
		b := &numberReceiver{}
		carryOut(t, withLinkFault(bulkConfig(bulkNetwork(t, c), a, b), netsim.Rule{Cut: true}, time.Second, 1050*time.Millisecond))
		if !slices.Equal(b.numbers, []int{1}) || b.last() != 1080*time.Millisecond {
			t.Errorf("the messages %v arrived at %v", b.numbers, b.times)
		}
	})
}

// The loss of a lone frame ends in a timeout, which leaves a window of one packet for a later file.
func TestLostFrameShrinksTheWindow(t *testing.T) {
	inBothGranularities(t, func(t *testing.T, c netsim.Config) {
		arrival := func(rule netsim.Rule) time.Duration {
			a := &numberSender{messages: []numberedMessage{{time.Second, step.Unreliable, 100}, {5 * time.Second, step.Reliable, 4000}}}
			b := &numberReceiver{}
			carryOut(t, withLinkFault(bulkConfig(bulkNetwork(t, c), a, b), rule, time.Second, 1050*time.Millisecond))
			return b.last()
		}
		if lost, kept := arrival(netsim.Rule{Cut: true}), arrival(netsim.Rule{Slow: 1}); lost < kept+40*time.Millisecond {
			t.Errorf("the file arrived at %v after a loss, and otherwise at %v", lost, kept)
		}
	})
}

// A long unreliable message meets a cut. Its rest is discarded, so it takes no turn from the next message afterwards.
func TestRestOfALostMessageIsAbandoned(t *testing.T) {
	inBothGranularities(t, func(t *testing.T, c netsim.Config) {
		c.Up = 1e6
		a := &numberSender{messages: []numberedMessage{{time.Second, step.Unreliable, 900_000}, {0, step.Reliable, 100}}}
		b := &numberReceiver{}
		carryOut(t, withLinkFault(bulkConfig(bulkNetwork(t, c), a, b), netsim.Rule{Cut: true}, time.Second, 2*time.Second))
		if !slices.Equal(b.numbers, []int{1}) || b.last() > 5*time.Second {
			t.Errorf("the messages %v arrived at %v", b.numbers, b.times)
		}
	})
}

func TestFaultDuplicatesFrames(t *testing.T) {
	inBothGranularities(t, func(t *testing.T, c netsim.Config) {
		a := &numberSender{messages: []numberedMessage{{time.Second, step.Unreliable, 100}, {time.Second, step.Reliable, 100}}}
		b := &numberReceiver{}
		r := carryOut(t, withLinkFault(bulkConfig(bulkNetwork(t, c), a, b), netsim.Rule{Dup: 1}, time.Second, time.Minute))
		if !slices.Equal(b.numbers, []int{0, 0, 1}) || r.Broke != "" || r.Ledger.Causes[0].Total() == 0 {
			t.Errorf("the messages %v arrived. %s\n%s", b.numbers, r.Broke, r.Ledger)
		}
	})
}

func TestFrameTakesNoEventOfTheWindow(t *testing.T) {
	events := func(shared bool) uint64 {
		a := &numberSender{messages: slices.Repeat([]numberedMessage{{20 * time.Millisecond, step.Unreliable, 120}}, 1000)}
		return carryOut(t, bulkConfig(bulkNetwork(t, netsim.Config{Congestion: netsim.DCSCTP, SharedWindow: shared}), a, &bulkReceiver{})).Events
	}
	if shared, bypassing := events(true), events(false); shared != bypassing {
		t.Errorf("%d events, and %d if frames bypass the window", shared, bypassing)
	}
}

// Whatever is lost, every reliable message arrives once and in order, and an unreliable one whole and at most once. Without
// loss all arrive, even just before the close.
func TestSharedWindowDelivers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rates := rapid.SampledFrom([]float64{0, 1e6, 2e7})
		c := netsim.Config{Seed: rapid.Uint64().Draw(t, "seed"), Up: rates.Draw(t, "up"), Down: rates.Draw(t, "down"), SharedWindow: true}
		c.Loss = rapid.SampledFrom([]float64{0, 0.01, 0.1}).Draw(t, "loss")
		c.Congestion = rapid.SampledFrom([]netsim.Congestion{netsim.SCTP, netsim.DCSCTP}).Draw(t, "congestion")
		c.Packets = c.Congestion == netsim.DCSCTP && rapid.Bool().Draw(t, "packets")
		c.Native = new(netsim.Hosts(rapid.SampledFrom([]HostID{1, 2}).Draw(t, "server")))
		message := rapid.Custom(func(t *rapid.T) numberedMessage {
			return numberedMessage{
				rapid.SampledFrom([]time.Duration{0, 20 * time.Millisecond, time.Second}).Draw(t, "after"),
				rapid.SampledFrom([]step.Channel{step.Reliable, step.Unreliable}).Draw(t, "channel"),
				rapid.SampledFrom([]int{2, 120, 1172, 1173, 20_000}).Draw(t, "size"),
			}
		})
		a, b := &numberSender{messages: rapid.SliceOfN(message, 1, 40).Draw(t, "messages")}, &numberReceiver{}
		cfg := bulkConfig(bulkNetwork(t, c), a, b)
		isCut := rapid.Bool().Draw(t, "cut")
		if isCut {
			cfg = withLinkFault(cfg, netsim.Rule{Cut: true}, 500*time.Millisecond, 2500*time.Millisecond)
		}
		r := carryOut(t, cfg)
		if r.Broke == "" && !b.opened {
			t.Skip("the handshake timed out")
		}
		if r.Broke != "" || !b.ended || b.reason != step.Closed {
			t.Fatalf("ended %v with %v. %s", b.ended, b.reason, r.Broke)
		}
		previous := -1
		for n, m := range a.messages {
			i := slices.Index(b.numbers, n)
			switch {
			case i < 0 && m.channel == step.Unreliable && (isCut || c.Loss > 0):
			case i < 0 || b.sizes[i] != m.size || slices.Contains(b.numbers[i+1:], n):
				t.Fatalf("message %d is missing, damaged or repeated among %v", n, b.numbers)
			case m.channel == step.Reliable && i < previous:
				t.Fatalf("message %d is out of order among %v", n, b.numbers)
			case m.channel == step.Reliable:
				previous = i
			}
		}
	})
}
