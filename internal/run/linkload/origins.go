package linkload

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Origins is a Recorder that also knows which send each delivered packet comes from. The events alone do not say that: on a full
// link, dozens of equal unreliable packets may be on their way at once.
//
// Its user must be a checker that sees each event at once, and must call Take for each sim.OnPacket.
type Origins struct {
	*Recorder
	arrivals Arrivals
}

// Arrivals is a sim.LinkObserver that only knows the origins of packets, and so keeps nothing of those that were delivered. It has
// the same rules for its user as Origins. Its zero value is ready to use.
type Arrivals struct {
	waiting map[route][]waitingMessage // those that have reached a downlink, in their order
}

type route struct{ from, to sim.HostID }

type waitingMessage struct {
	serial  uint32
	conn    step.Conn
	channel step.Channel
	bytes   []byte
}

// NewOrigins returns an observer for one run.
func NewOrigins() *Origins { return &Origins{Recorder: New()} }

// Passed records a packet on a link.
func (o *Origins) Passed(p sim.LinkPassage) {
	o.Recorder.Passed(p)
	o.arrivals.Passed(p)
}

// Reassembled records a message whose parts travelled on their own.
func (o *Origins) Reassembled(m sim.LinkMessage) {
	o.Recorder.Reassembled(m)
	o.arrivals.Reassembled(m)
}

// Lost records a loss.
func (o *Origins) Lost(l sim.PacketLoss) {
	o.Recorder.Lost(l)
	o.arrivals.Lost(l)
}

// Take is Arrivals.Take.
func (o *Origins) Take(e *sim.Event) (serial uint32) { return o.arrivals.Take(e) }

func (*Arrivals) Start(*sim.Config)        {}
func (*Arrivals) FaultActed(time.Duration) {}
func (*Arrivals) Sent(sim.LinkMessage)     {}
func (*Arrivals) Ended(sim.ConnEnd)        {}

// Passed notes a message that has reached a downlink.
func (a *Arrivals) Passed(p sim.LinkPassage) {
	if p.Downlink && p.Serial > 0 && !p.Part {
		a.add(route{p.From, p.To}, waitingMessage{p.Serial, p.Conn, p.Channel, p.Bytes})
	}
}

// Reassembled notes a message whose parts have all arrived.
func (a *Arrivals) Reassembled(m sim.LinkMessage) {
	a.add(route{m.From, m.To}, waitingMessage{m.Serial, m.Conn, m.Channel, m.Bytes})
}

func (a *Arrivals) add(r route, m waitingMessage) {
	if a.waiting == nil {
		a.waiting = map[route][]waitingMessage{}
	}
	a.waiting[r] = append(a.waiting[r], m)
}

// Lost forgets a message that its receiver does not get.
func (a *Arrivals) Lost(l sim.PacketLoss) {
	if !l.Part && (l.Cause == sim.LostHostDown || l.Cause == sim.LostConnClosed) {
		a.remove(route{l.From, l.To}, func(m waitingMessage) bool { return m.serial == l.Serial })
	}
}

// Take returns the serial number, at e.Key.Src, of the send whose packet an event delivers. It returns 0 if there is none.
func (a *Arrivals) Take(e *sim.Event) (serial uint32) {
	p := e.Input.(*step.Packet)
	return a.remove(route{e.Key.Src, e.Host}, func(m waitingMessage) bool {
		return m.conn == p.Conn && m.channel == p.Channel && bytes.Equal(m.bytes, p.Bytes)
	})
}

// remove takes the first message that matches from those that wait, and returns its serial number, or 0.
func (a *Arrivals) remove(r route, matches func(waitingMessage) bool) uint32 {
	list := a.waiting[r]
	i := slices.IndexFunc(list, matches)
	if i < 0 {
		return 0
	}
	serial := list[i].serial
	a.waiting[r] = slices.Delete(list, i, i+1)
	if len(list) == 1 {
		delete(a.waiting, r)
	}
	return serial
}
