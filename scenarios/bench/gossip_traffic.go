package bench

import (
	"math"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// trafficMeter counts the packets that hosts receive. A copy of an operation is charged to its broadcast, because
// broadcasts overlap. All other traffic is charged to the deliveries of its time.
type trafficMeter struct {
	total   trafficTotal
	ids     map[signatureEnd][32]byte // of the authored operations
	partial map[linkEnd]*partialFrame
	holder  wire.Holder
}

// trafficTotal counts the deliveries up to some event, and the traffic that belongs to no broadcast.
type trafficTotal struct {
	bytes      [wire.Classes]float64
	packets    float64
	deliveries int
}

// volume is an amount of traffic. Operations that travel together share a packet by their sizes.
type volume struct{ bytes, packets float64 }

// signatureEnd identifies an operation by its last bytes, which spares hashing each copy.
type signatureEnd [16]byte

func endOf(operation []byte) (end signatureEnd) {
	copy(end[:], operation[max(0, len(operation)-len(end)):])
	return end
}

type linkEnd struct {
	host sim.HostID
	conn step.Conn
}

// partialFrame holds the fragments that have arrived of a gossip frame.
type partialFrame struct {
	wire.Reassembler
	volume
}

func (t *gossipObserver) packet(h sim.HostID, p *step.Packet) {
	class, size := wire.Class(p.Bytes), volume{float64(len(p.Bytes)), 1}
	switch {
	case class != wire.ClassGossip:
		t.total.add(class, size)
	case wire.IsFragment(p.Bytes):
		t.fragment(linkEnd{h, p.Conn}, p.Bytes)
	default:
		t.chargeCopies(p.Bytes, size)
	}
}

func (t *trafficTotal) add(class uint8, size volume) {
	t.bytes[class] += size.bytes
	t.packets += size.packets
}

func (t *gossipObserver) fragment(link linkEnd, message []byte) {
	if t.partial[link] == nil {
		t.partial[link] = &partialFrame{}
	}
	p := t.partial[link]
	p.bytes += float64(len(message))
	p.packets++
	frame, _, _ := p.Add(message) // discarded fragments have used the network too
	if p.Len() == 0 {
		delete(t.partial, link)
		t.chargeCopies(frame, p.volume)
	}
}

// chargeCopies divides a gossip frame among its operations.
func (t *gossipObserver) chargeCopies(frame []byte, size volume) {
	decoded, err := wire.Decode(wire.Newest, frame, &t.holder)
	gossip, isGossip := decoded.(*wire.Gossip)
	carried := 0
	if err == nil && isGossip {
		for _, p := range gossip.Ops {
			carried += len(p.Op)
		}
	}
	if carried == 0 {
		t.total.add(wire.ClassGossip, size)
		return
	}
	for _, p := range gossip.Ops {
		share := float64(len(p.Op)) / float64(carried)
		part := volume{float64(share * size.bytes), float64(share * size.packets)}
		s := t.byID[t.ids[endOf(p.Op)]]
		if s == nil {
			t.total.add(wire.ClassGossip, part)
			continue
		}
		s.copies.bytes += part.bytes
		s.copies.packets += part.packets
		s.after = t.total
	}
}

// kindOf returns the purpose of a frame class.
func kindOf(class int) string {
	switch {
	case class == wire.ClassGossip:
		return "payload"
	case class == wire.ClassIHave:
		return "announcements"
	case class/8 == wire.ClassGossip/8:
		return "tree or mesh"
	case class/8 == wire.ClassShuffle/8, class == wire.ClassHello:
		return "membership"
	}
	return "repair and receipts"
}

// traffic returns the traffic per delivery, from the first operation of the steady state until the last delivery of any of
// them, be it that of a duplicate.
func (t *gossipObserver) traffic() []results.Metric {
	var copies volume
	var from, to trafficTotal
	first := time.Duration(math.MaxInt64)
	deliveries := 0.0
	for _, s := range t.steady() {
		deliveries += float64(len(s.took))
		copies.bytes += s.copies.bytes
		copies.packets += s.copies.packets
		if s.saved > 0 && s.saved < first {
			first, from = s.saved, s.before
		}
		if s.after.packets > to.packets || s.after.deliveries > to.deliveries {
			to = s.after
		}
	}
	if deliveries == 0 {
		return nil
	}
	meanwhile := float64(to.deliveries - from.deliveries) // with those of earlier operations
	byKind := map[string]float64{"payload": copies.bytes / deliveries}
	for class := range wire.Classes {
		byKind[kindOf(class)] += (to.bytes[class] - from.bytes[class]) / meanwhile
	}
	packets := copies.packets/deliveries + (to.packets-from.packets)/meanwhile
	metrics := []results.Metric{{Name: "packets per delivery", Value: packets}, {Name: "bytes per delivery", Unit: "B"}}
	for _, kind := range []string{"payload", "announcements", "tree or mesh", "membership", "repair and receipts"} {
		metrics[1].Value += byKind[kind]
		metrics = append(metrics, results.Metric{Name: "bytes of " + kind, Value: byKind[kind], Unit: "B"})
	}
	return metrics
}
