package explain

import (
	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// packetsInFlight finds the send of each arrival by the simulator's serial numbers. The bytes do not say which it is, since many equal
// unreliable packets may be on their way at once.
type packetsInFlight struct {
	links   originFinder
	serials map[sim.HostID]uint32 // of each host's latest send
	sent    map[sendID]sentPacket
	arrived sendID // the latest arrival
}

// originFinder is linkload.Arrivals or linkload.Origins.
type originFinder interface {
	sim.LinkObserver
	Take(*sim.Event) (serial uint32)
}

type sendID struct {
	host   sim.HostID
	serial uint32
}

func newPacketsInFlight() packetsInFlight {
	return packetsInFlight{links: &linkload.Arrivals{}, serials: map[sim.HostID]uint32{}, sent: map[sendID]sentPacket{}}
}

// observing returns the settings with which a run fills the trace.
func (t *trace) observing(set scenarios.Settings) scenarios.Settings {
	set.Observe, set.Links = t, t.packets.links
	set.ConcurrentCheckers, set.ObserveLate = false, false // the links' observer must not be ahead of the events
	return set
}

// recordLinks makes the run also record what its links carry. It must be called before the run.
func (p *packetsInFlight) recordLinks() *linkload.Recorder {
	origins := linkload.NewOrigins()
	p.links = origins
	return origins.Recorder
}

// observe must see each event before its frame is reassembled, since every fragment has a serial number.
func (p *packetsInFlight) observe(e *sim.Event) {
	switch e.Kind {
	case sim.OnSend:
		p.serials[e.Host]++
	case sim.OnPacket:
		p.arrived = sendID{e.Key.Src, p.links.Take(e)}
	}
}

// keep stores the send that was observed last.
func (p *packetsInFlight) keep(e *sim.Event, sent sentPacket) {
	p.sent[sendID{e.Host, p.serials[e.Host]}] = sent
}

// take returns the send of the arrival that was observed last. A packet that a fault has injected has none.
func (p *packetsInFlight) take(e *sim.Event) (sent sentPacket, found bool) {
	sent, found = p.sent[p.arrived]
	if e.Input.(*step.Packet).Channel == step.Reliable { // the network may duplicate any other
		delete(p.sent, p.arrived)
	}
	return sent, found
}
