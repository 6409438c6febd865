package sim

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func packetNetwork(t *testing.T, c netsim.Config) *netsim.Network {
	c.Congestion, c.Packets, c.Header = netsim.DCSCTP, true, 48
	return bulkNetwork(t, c)
}

// downWatcher dials a peer, if it has one, and notes when the connection ends.
type downWatcher struct {
	peer   HostID
	downAt time.Duration
}

func (*downWatcher) Inspect(string) []byte { return nil }

func (p *downWatcher) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in.(type) {
	case *step.Boot:
		if p.peer != 0 {
			out.Dial(AddrOf(p.peer))
		}
	case *step.ConnDown:
		p.downAt = now.Mono
	}
}

// A cut ends an idle connection once its checks have gone unanswered for long enough. A WebSocket has none.
func TestConsentOfAnIdleConnection(t *testing.T) {
	const begin = 10 * time.Second
	both := netsim.Hosts(1, 2)
	for _, c := range []struct {
		name           string
		native         netsim.HostSet
		rtc            *WebRTC
		cut            time.Duration
		soonest, later time.Duration // of its end, since the cut began; 0 if it stays
	}{
		{name: "tabs, a short cut", cut: 14 * time.Second},
		{name: "tabs", cut: time.Minute, soonest: 14900 * time.Millisecond, later: 17600 * time.Millisecond},
		{name: "servers, a short cut", native: both, cut: 11 * time.Second},
		{name: "servers", native: both, cut: time.Minute, soonest: 14 * time.Second, later: 16100 * time.Millisecond},
		{name: "a signaling service", rtc: &WebRTC{Servers: netsim.Hosts(2), Signaling: netsim.Hosts(2)}, cut: time.Minute},
	} {
		a, b := &downWatcher{peer: 2}, &downWatcher{}
		cfg := withLinkFault(bulkConfig(packetNetwork(t, netsim.Config{Native: &c.native}), a, b), netsim.Rule{Cut: true}, begin, begin+c.cut)
		cfg.WebRTC = c.rtc
		ended := carryOut(t, cfg).Ledger.Counts[CountConsentLost]
		for _, p := range []*downWatcher{a, b} {
			stays := p.downAt == 0 && ended == 0
			endsInTime := ended > 0 && p.downAt >= begin+c.soonest && p.downAt <= begin+c.later
			if c.later == 0 && !stays || c.later != 0 && !endsInTime {
				t.Errorf("%s: it ended at %v, and the ledger counts %d", c.name, p.downAt, ended)
			}
		}
	}
}

// Without consent checks, retransmissions that make no progress end a connection.
func TestWebSocketTimesOut(t *testing.T) {
	a, b := &bulkSender{peers: []HostID{2}, channel: step.Reliable, sizes: megabytes(2)}, &bulkReceiver{}
	cfg := withLinkFault(bulkConfig(packetNetwork(t, netsim.Config{Up: 1e6}), a, b), netsim.Rule{Cut: true}, time.Second, time.Minute)
	cfg.WebRTC = &WebRTC{Servers: netsim.Hosts(2), Signaling: netsim.Hosts(2)}
	carryOut(t, cfg)
	if !a.failed || b.reason != step.TimedOut {
		t.Errorf("the sender failed: %v; the receiver got %v", a.failed, b.reason)
	}
}

// Senders notice a full downlink by its losses, and all data arrives nonetheless.
func TestDownlinkQueueIsFinite(t *testing.T) {
	net, err := netsim.New(netsim.Config{
		Hosts: 5, Sites: netsim.Fixed(20 * time.Millisecond), Down: 8e6, Queue: 30_000, Congestion: netsim.DCSCTP, Packets: true,
	})
	if err != nil {
		t.Fatal(err)
	}
	b := &bulkReceiver{}
	processes := []Process{b}
	for range 4 {
		processes = append(processes, &bulkSender{peers: []HostID{1}, channel: step.Reliable, sizes: megabytes(1)})
	}
	r := carryOut(t, bulkConfig(net, processes...))
	drops := r.Ledger.Counts[CountDownlinkDrops]
	if r.Broke != "" || drops == 0 || r.Ledger.Total().Lost[netsim.QueueFull].Packets < drops {
		t.Errorf("%s\n%s", r.Broke, r.Ledger)
	}
	if !slices.Equal(b.sizes, megabytes(4)) || b.last() > 6*time.Second {
		t.Errorf("%d messages arrived by %v", len(b.sizes), b.last())
	}
}
