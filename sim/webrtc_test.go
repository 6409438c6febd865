package sim

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// party performs one action per second after its boot, and records what happens to its connections.
type party struct {
	peer    step.Addr
	actions []string
	told    []string
}

func (*party) Inspect(string) []byte { return nil }

func (p *party) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.ConnUp:
		p.told = append(p.told, fmt.Sprint("up ", now.Mono))
	case *step.ConnDown:
		p.told = append(p.told, fmt.Sprint(in.Reason, " ", now.Mono))
	case *step.Packet:
		p.told = append(p.told, fmt.Sprint("got ", now.Mono))
	default:
		if len(p.actions) == 0 {
			return
		}
		switch action := p.actions[0]; action {
		case "dial":
			out.Dial(p.peer)
		case "call":
			out.Describe(step.Answer, p.peer, out.Dial(p.peer))
		case "rollback":
			out.Describe(step.Rollback, p.peer, 1)
		case "1", "2":
			out.Describe(step.Offer, p.peer, step.Conn(action[0]-'0'))
		case "send":
			out.Send(1, step.Reliable, make([]byte, 100))
		case "close":
			out.Close(1)
		}
		p.actions = p.actions[1:]
		out.SetTimer(1, time.Second)
	}
}

type mishap func(*World)

func (mishap) Name() string     { return "mishap" }
func (m mishap) Begin(w *World) { m(w) }
func (mishap) End(*World)       {}

// TestWebRTC has host 1 dial host 2, which accepts offers by session number. All links take 10 ms, and any fault occurs
// at 500 ms.
func TestWebRTC(t *testing.T) {
	relay := func(r Relay) WebRTC { r.Host = 3; return WebRTC{Relays: []Relay{r}} }
	const cone, hard = netsim.FullCone, netsim.Symmetric
	for _, c := range []struct {
		name           string
		nat            netsim.NAT
		cfg            WebRTC
		caller, callee string
		mishap         mishap
		want           string
	}{
		{"direct", cone, WebRTC{}, "call send", "1", nil, "[up 140ms] [up 150ms got 1.01s]"},
		{"no answer", cone, WebRTC{}, "dial", "1", nil, "[timed out 10s] []"},
		{"no offer", cone, WebRTC{}, "call", "2", nil, "[timed out 20s] []"},
		{"a late offer", cone, WebRTC{}, "call", "- 1", nil, "[up 1.54s] [up 1.55s]"},
		{"rollback", cone, WebRTC{}, "dial rollback", "", nil, "[timed out 1s] []"},
		{"a server", hard, WebRTC{Servers: netsim.Hosts(2)}, "dial", "", nil, "[up 20ms] [up 30ms]"},
		{"the caller's limit", cone, WebRTC{Limit: 1}, "call call", "1 2", nil, "[up 140ms refused 1s] [up 150ms]"},
		{"the callee's limit", cone, WebRTC{Limit: 1, Servers: netsim.Hosts(1)}, "call call", "1 2", nil, "[up 140ms timed out 21s] [up 150ms]"},
		{"rebinding", cone, WebRTC{}, "call send", "1 send", func(w *World) { w.Rebind(2) }, "[up 140ms timed out 5.51s] [up 150ms timed out 5.5s]"},
		{"no relay", hard, WebRTC{}, "call", "1", nil, "[timed out 5s] []"},
		{"relayed", hard, relay(Relay{}), "call send", "1 send", nil, "[up 300ms got 1.02s] [up 320ms got 1.02s]"},
		{"circuits", hard, relay(Relay{Circuits: 1}), "call call", "1 2", nil, "[up 300ms timed out 6s] [up 320ms]"},
		{"a circuit given back", hard, relay(Relay{Circuits: 1}), "call - call", "1 close 2", nil, "[up 300ms closed 1.02s up 2.3s] [up 320ms up 2.32s]"},
		{"time", hard, relay(Relay{Time: 3 * time.Second}), "call", "1", nil, "[up 300ms closed 3.02s] [up 320ms closed 3.03s]"},
		{"bytes", hard, relay(Relay{Bytes: 200}), "call", "1 send send send", nil, "[up 300ms got 1.02s got 2.02s closed 3.01s] [up 320ms closed 3s]"},
		{"the relay fails", hard, relay(Relay{}), "call send", "1 send", func(w *World) { w.Crash(3, PowerLoss) }, "[up 300ms timed out 5.51s] [up 320ms timed out 5.52s]"},
	} {
		for _, workers := range []int{0, 2} {
			net, err := netsim.New(netsim.Config{Hosts: 3, Sites: netsim.Fixed(10 * time.Millisecond)})
			if err != nil {
				t.Fatal(err)
			}
			net.SetNAT(1, c.nat)
			net.SetNAT(2, c.nat)
			cfg := Config{Net: net, WebRTC: &c.cfg, Workers: workers, Plan: Plan{Calm: time.Minute, End: time.Minute}}
			parties := []*party{{peer: 2, actions: strings.Fields(c.caller)}, {peer: 1, actions: strings.Fields(c.callee)}, {}}
			for _, p := range parties {
				cfg.Seats = append(cfg.Seats, Seat{New: func(uint32) Process { return p }})
			}
			if c.mishap != nil {
				cfg.Plan.Faults = []Window{{Kind: "mishap", Begin: time.Second / 2, End: time.Second}}
				cfg.Catalog.Fault = func(Window) (Fault, error) { return c.mishap, nil }
			}
			w, err := New(cfg)
			if err != nil {
				t.Fatal(err)
			}
			r := w.Run()
			if got := fmt.Sprint(parties[0].told, parties[1].told); got != c.want || r.Outcome != Pass {
				t.Errorf("%s, %d workers: %s, want %s; %s", c.name, workers, got, c.want, r.Why)
			}
		}
	}
}
