package linkload

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Origins is a Recorder that also knows which send each delivered packet comes from. The events alone do not say that: on a full
// link, dozens of equal unreliable packets may be on their way at once.
//
// Its user must be a checker that sees each event at once, and must call Take for each sim.OnPacket.
type Origins struct {
	*Recorder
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
func NewOrigins() *Origins { return &Origins{Recorder: New(), waiting: map[route][]waitingMessage{}} }

// Passed records a packet on a link.
func (o *Origins) Passed(p sim.LinkPassage) {
	o.Recorder.Passed(p)
	if p.Downlink && p.Serial > 0 {
		r := route{p.From, p.To}
		o.waiting[r] = append(o.waiting[r], waitingMessage{p.Serial, p.Conn, p.Channel, p.Bytes})
	}
}

// Lost records a loss.
func (o *Origins) Lost(l sim.PacketLoss) {
	o.Recorder.Lost(l)
	if l.Cause == sim.LostHostDown || l.Cause == sim.LostConnClosed {
		o.remove(route{l.From, l.To}, func(m waitingMessage) bool { return m.serial == l.Serial })
	}
}

// Take returns the serial number, at e.Key.Src, of the send whose packet an event delivers. It returns 0 if there is none.
func (o *Origins) Take(e *sim.Event) (serial uint32) {
	p := e.Input.(*step.Packet)
	return o.remove(route{e.Key.Src, e.Host}, func(m waitingMessage) bool {
		return m.conn == p.Conn && m.channel == p.Channel && bytes.Equal(m.bytes, p.Bytes)
	})
}

// remove takes the first message that matches from those that wait, and returns its serial number, or 0.
func (o *Origins) remove(r route, matches func(waitingMessage) bool) uint32 {
	list := o.waiting[r]
	i := slices.IndexFunc(list, matches)
	if i < 0 {
		return 0
	}
	serial := list[i].serial
	o.waiting[r] = slices.Delete(list, i, i+1)
	if len(list) == 1 {
		delete(o.waiting, r)
	}
	return serial
}
