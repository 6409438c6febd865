package user

import (
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// pull is a gossip strategy: it only announces operations, and requests those that others announce.
type pull struct{}

func newPull() gossip.Strategy { return pull{} }

func (pull) Spread(t *gossip.Topic, r *gossip.Rumour) {
	for _, p := range t.Peers {
		if p != r.From {
			t.Announce(p, r.Mention())
		}
	}
}

func (pull) Hear(t *gossip.Topic, e gossip.Event) {
	if e.Kind == gossip.Announced || e.Kind == gossip.Overdue {
		t.Ask(e.Peer, e.ID)
	}
}

// deaf is a process: a node that drops every packet.
type deaf struct{ sim.Process }

func (d deaf) Step(now step.Now, in step.Input, out *step.Effects) {
	if _, isPacket := in.(*step.Packet); !isPacket {
		d.Process.Step(now, in, out)
	}
}

// deafenSecond makes host 2 deaf.
func deafenSecond(h sim.HostID, seat sim.Seat) sim.Seat {
	if newNode := seat.New; h == 2 {
		seat.New = func(life uint32) sim.Process { return deaf{newNode(life)} }
	}
	return seat
}
