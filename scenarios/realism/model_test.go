package realism

import (
	"crypto/ed25519"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The hosts of a call. The server does signaling and STUN, and may relay.
const (
	caller netsim.HostID = iota + 1
	callee
	server
)

// timeout limits every wait, in virtual time.
const timeout = time.Minute

// call is one connection, and what the caller then sends over it.
type call struct {
	from, to netsim.NAT
	relay    bool
	hasty    bool          // ICE takes the first working pair without waiting for a better one
	rtt      time.Duration // between any two hosts
	uplink   float64       // bit/s; 0 means unlimited

	loss           float64 // in each direction, once the channel is open
	messages, size int
	every          time.Duration

	transfer *transfer // if not nil, it replaces the rates and the messages, and its time is the only arrival
	luck     uint64    // network seed

	congestion   netsim.Congestion // of the model
	packets      bool              // it carries each packet
	sharedWindow bool              // its unreliable messages wait for the window
	native       netsim.HostSet    // its hosts that are no tabs
}

const (
	direct  = "direct"
	relayed = "relay"
	none    = "none"
)

type outcome struct {
	path     string
	setup    time.Duration   // from the offer until the caller's channel is open
	arrivals []time.Duration // of the messages, since sending began
	sdp      int             // size of pion's offer with its candidates
}

func (c call) links() *netsim.Network {
	cfg := netsim.Config{Seed: 1, Luck: c.luck, Hosts: 3, Sites: netsim.Fixed(c.rtt / 2), Up: c.uplink, Queue: 1 << 20, Header: 48}
	cfg.Congestion = c.congestion
	cfg.Packets = c.packets
	cfg.SharedWindow = c.sharedWindow
	cfg.Native = &c.native
	if c.transfer != nil {
		cfg.Up, cfg.Down = 1e6*c.transfer.Up, 1e6*c.transfer.Down
	}
	n := must(netsim.New(cfg))
	n.SetNAT(caller, c.from)
	n.SetNAT(callee, c.to)
	return n
}

func (c call) addLoss(n *netsim.Network) {
	n.Add(1, netsim.Rule{From: netsim.Hosts(caller), To: netsim.Hosts(callee), Both: true, Loss: c.loss})
}

// When the simulated caller dials, when it starts to send, and when the run ends.
const (
	dialAt   = 5 * time.Second
	sendAt   = timeout
	modelEnd = 10 * time.Minute
)

// A call is also the fault that adds loss to its own link.
func (call) Name() string         { return "loss" }
func (c call) Begin(w *sim.World) { c.addLoss(w.Net()) }
func (call) End(*sim.World)       {}

// config returns a simulation with the processes of the two ends.
func (c call) config(a, b sim.Process) sim.Config {
	cfg := sim.Config{
		Net: c.links(), WebRTC: &sim.WebRTC{Servers: netsim.Hosts(server)},
		Plan:    sim.Plan{Calm: modelEnd, End: modelEnd, Faults: []sim.Window{{Kind: c.Name(), Begin: sendAt, End: modelEnd}}},
		Catalog: sim.Catalog{Fault: func(sim.Window) (sim.Fault, error) { return c, nil }},
	}
	for _, p := range []sim.Process{a, b, new(overlay.Service)} {
		cfg.Seats = append(cfg.Seats, sim.Seat{New: func(uint32) sim.Process { return p }})
	}
	if c.relay {
		cfg.WebRTC.Relays = []sim.Relay{{Host: server}}
	}
	return cfg
}

// model makes the call in the simulator, with the signaler and signaling service that scenarios use.
func (c call) model(t *testing.T) outcome {
	a, b := &tab{call: c, calls: true}, &tab{call: c}
	cfg := c.config(a, b)
	r := must(sim.New(cfg)).Run()
	if r.Broke != "" || len(b.arrivals) != c.messages {
		t.Fatalf("%d of %d messages came; %s", len(b.arrivals), c.messages, r.Broke)
	}
	o := outcome{path: direct, setup: a.up - dialAt, arrivals: b.arrivals}
	if a.up == 0 || b.up == 0 {
		o.path = none
	} else if r.Ledger.Counts["connections relayed"] > 0 {
		o.path = relayed
	}
	return o
}

// tab is either end of a call.
type tab struct {
	call
	calls    bool
	signaler *overlay.Signaler
	conn     step.Conn
	up       time.Duration
	arrivals []time.Duration
}

func (*tab) Inspect(string) []byte { return nil }

func (p *tab) Step(now step.Now, in step.Input, out *step.Effects) {
	if p.signaler != nil && p.signaler.Step(now.Mono, in, out) {
		return
	}
	switch in := in.(type) {
	case *step.Boot:
		key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)) // shared by both tabs
		address := overlay.Address{Key: key, KeyOf: func(step.Addr) op.Key { return op.KeyOf(key) }}
		p.signaler = overlay.NewSignaler(overlay.Signaling{Services: []step.Addr{sim.AddrOf(server)}, Address: address, Negotiate: true}, rand.New(rand.NewChaCha8(in.Entropy)), nil)
		p.signaler.Start(overlay.New(overlay.Config{}), out)
		if p.calls {
			out.SetTimer(0, dialAt)
		}
	case *step.Timer:
		if p.conn == 0 {
			p.conn = p.signaler.Dial(sim.AddrOf(callee), out)
			out.SetTimer(0, sendAt-dialAt)
		} else if p.messages--; p.messages >= 0 {
			out.Send(p.conn, step.Reliable, make([]byte, p.size))
			out.SetTimer(0, p.every)
		}
	case *step.ConnUp:
		p.up = now.Mono
	case *step.Packet:
		p.arrivals = append(p.arrivals, now.Mono-sendAt)
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
