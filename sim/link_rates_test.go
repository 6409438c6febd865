package sim

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// timedMessage is a message that a test sends at a given time after its connection has opened.
type timedMessage struct {
	from, to HostID
	after    time.Duration
	size     int
	channel  step.Channel

	sent, received time.Duration // 0 if it was not
}

// timedHost sends its share of some messages, and records when they arrive. A message begins with its index.
type timedHost struct {
	id       HostID
	messages []timedMessage
	conns    map[HostID]step.Conn
}

func (*timedHost) Inspect(string) []byte { return nil }

func (p *timedHost) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		p.conns = map[HostID]step.Conn{}
		for _, m := range p.messages {
			if m.from == p.id && p.conns[m.to] == 0 {
				p.conns[m.to] = out.Dial(AddrOf(m.to))
			}
		}
	case *step.ConnUp:
		for i, m := range p.messages {
			if m.from == p.id && p.conns[m.to] == in.Conn {
				out.SetTimer(step.TimerID(i+1), m.after)
			}
		}
	case *step.Timer:
		m := &p.messages[in.ID-1]
		m.sent = now.Mono
		body := make([]byte, m.size)
		body[0] = byte(in.ID - 1)
		out.Send(p.conns[m.to], m.channel, body)
	case *step.Packet:
		m := &p.messages[in.Bytes[0]]
		m.received = cmp.Or(m.received, now.Mono)
	}
}

func sendTimed(t fataler, c netsim.Config, pairRate float64, messages []timedMessage) {
	c.Sites, c.Queue = netsim.Fixed(20*time.Millisecond), 1<<20
	net, err := netsim.New(c)
	if err == nil {
		err = net.LimitPairs(netsim.Hosts(2), netsim.Hosts(1), pairRate)
	}
	if err != nil {
		t.Fatal(err)
	}
	var hosts []Process
	for id := range c.Hosts {
		hosts = append(hosts, &timedHost{id: HostID(id + 1), messages: messages})
	}
	carryOut(t, bulkConfig(net, hosts...))
}

// peakRate returns the highest rate, in bit/s, at which some of the messages were both sent and received within one interval.
func peakRate(messages []timedMessage, usesLink func(timedMessage) bool) (peak float64) {
	carried := slices.DeleteFunc(slices.Clone(messages), func(m timedMessage) bool { return m.received == 0 || !usesLink(m) })
	slices.SortFunc(carried, func(a, b timedMessage) int { return cmp.Compare(a.received, b.received) })
	for _, first := range carried {
		bits := 0.0
		for _, m := range carried {
			if m.sent >= first.sent {
				bits += 8 * float64(m.size)
				peak = max(peak, bits/(m.received-first.sent).Seconds())
			}
		}
	}
	return peak
}

// On every transport, no link carries more than its rate in any interval, however many hosts use it and however long it was idle.
func TestNoLinkExceedsItsRate(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rates := rapid.SampledFrom([]float64{0, 2e5, 1e6, 2e7})
		c := netsim.Config{
			Seed: rapid.Uint64().Draw(t, "seed"), Hosts: rapid.IntRange(2, 5).Draw(t, "hosts"), Jitter: 0.3, Reorder: 0.05, Dup: 0.05,
			Up: rates.Draw(t, "up"), Down: rates.Draw(t, "down"), Loss: rapid.SampledFrom([]float64{0, 0.02}).Draw(t, "loss"),
			Congestion: netsim.Congestion(rapid.IntRange(int(netsim.NoCongestion), int(netsim.DCSCTP)).Draw(t, "transport")),
		}
		pairRate := rates.Draw(t, "pair")
		messages := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) timedMessage {
			m := timedMessage{
				from: HostID(rapid.IntRange(2, c.Hosts).Draw(t, "from")), to: 1,
				after:   rapid.SampledFrom([]time.Duration{0, 30 * time.Second, 30*time.Second + 100*time.Millisecond}).Draw(t, "after"),
				size:    rapid.SampledFrom([]int{1, 1000, 16_000, 60_000}).Draw(t, "size"),
				channel: rapid.SampledFrom([]step.Channel{step.Reliable, step.Unreliable}).Draw(t, "channel"),
			}
			if rapid.IntRange(0, 3).Draw(t, "direction") == 3 {
				m.from, m.to = m.to, m.from
			}
			return m
		}), 1, 15).Draw(t, "messages")
		sendTimed(t, c, pairRate, messages)

		check := func(link string, rate float64, usesLink func(timedMessage) bool) {
			if peak := peakRate(messages, usesLink); rate > 0 && peak > rate {
				t.Fatalf("%s of %v bit/s carried %.0f: %+v", link, rate, peak, messages)
			}
		}
		for h := HostID(1); int(h) <= c.Hosts; h++ {
			check("an uplink", c.Up, func(m timedMessage) bool { return m.from == h })
			check("a downlink", c.Down, func(m timedMessage) bool { return m.to == h })
		}
		check("a pair's link", pairRate, func(m timedMessage) bool { return m.from == 2 && m.to == 1 })
	})
}

// Three hosts send at once to one that was idle. Only the model of stored plans lets that exceed the downlink's rate.
func TestBurstyDownlinks(t *testing.T) {
	const rate = 2e5
	for _, bursty := range []bool{false, true} {
		var messages []timedMessage
		for from := HostID(2); from <= 4; from++ {
			messages = append(messages, timedMessage{from: from, to: 1, after: 30 * time.Second, size: 60_000})
		}
		sendTimed(t, netsim.Config{Hosts: 4, Down: rate, Congestion: netsim.DCSCTP, BurstyDownlinks: bursty}, 0, messages)
		share := peakRate(messages, func(timedMessage) bool { return true }) / rate
		if share > 1 != bursty || share < 0.9 {
			t.Errorf("bursty %v: the downlink carried %.2f times its rate", bursty, share)
		}
	}
}

// Messages that wait for a retransmission have passed the downlink by then, and must not take its time again.
func TestLossWastesNoDownlinkTime(t *testing.T) {
	took := func(bursty bool) time.Duration {
		a, b := &bulkSender{peers: []HostID{2}, channel: step.Reliable, sizes: slices.Repeat([]int{4000}, 250)}, &bulkReceiver{}
		c := netsim.Config{Down: 2.5e5, Loss: 0.02, Congestion: netsim.DCSCTP, BurstyDownlinks: bursty}
		carryOut(t, bulkConfig(bulkNetwork(t, c), a, b))
		return b.last()
	}
	if got, alone := took(false), took(true); got > alone*102/100 {
		t.Errorf("one connection took %v (want %v, as on a downlink that never delays it)", got, alone)
	}
}
