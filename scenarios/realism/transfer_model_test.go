package realism

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// modelMillis returns the median time of the transfer in the simulator, which carries whole messages or each packet.
func (x transfer) modelMillis(t *testing.T, packets bool, native ...netsim.HostID) float64 {
	message := make([]byte, max(usualMessage, x.Message))
	return x.medianMillis(func(luck uint64) time.Duration {
		c := x.call(luck)
		c.congestion, c.packets = netsim.DCSCTP, packets
		c.native = netsim.Hosts(native...)
		a := &sender{transfer: x, message: message}
		b := &receiver{transfer: x}
		cfg := c.config(a, b)
		cfg.WebRTC = nil
		r := must(sim.New(cfg)).Run()
		if r.Broke != "" || b.done == 0 {
			t.Fatalf("%+v, network seed %d: the data did not arrive. %s", x, luck, r.Broke)
		}
		return b.done - a.began
	})
}

// The timers of a sender.
const (
	startTimer step.TimerID = iota
	pauseTimer
)

// sender is the model's counterpart of the sending side of overPion.
type sender struct {
	transfer
	message []byte
	conn    step.Conn
	began   time.Duration
}

func (*sender) Inspect(string) []byte { return nil }

func (p *sender) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		p.conn = out.Dial(sim.AddrOf(callee))
		out.SetTimer(startTimer, sendAt)
	case *step.Packet:
		out.SetTimer(pauseTimer, p.pause())
	case *step.Timer:
		switch {
		case in.ID == pauseTimer:
			p.began = now.Mono
			p.send(p.KB, out)
		case p.Warm:
			p.send(p.warmUpKB(), out)
		default:
			out.SetTimer(pauseTimer, p.pause())
		}
	}
}

func (p *sender) send(kB int, out *step.Effects) {
	for _, size := range p.messages(kB) {
		out.Send(p.conn, step.Reliable, p.message[:size])
	}
}

// receiver answers the warm-up, and notes when the transfer is complete.
type receiver struct {
	transfer
	bytes int
	done  time.Duration
}

func (*receiver) Inspect(string) []byte { return nil }

func (p *receiver) Step(now step.Now, in step.Input, out *step.Effects) {
	packet, ok := in.(*step.Packet)
	if !ok {
		return
	}
	p.bytes += len(packet.Bytes)
	if p.Warm && p.bytes == 1000*p.warmUpKB() {
		out.Send(packet.Conn, step.Reliable, []byte{0})
		p.Warm = false
		p.bytes = 0
	}
	if !p.Warm && p.bytes == 1000*p.KB {
		p.done = now.Mono
	}
}
