package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// sounding finds the root for a survey. Nearly every path in the tree leads by the root, which should therefore lie where links are
// quick. A ping is flooded, by which each node measures its round trips, and tells its neighbours their mean. Each then waits the
// longer the more remote it is, and the first survey silences the others (as the timers of SRM do; Floyd et al., SIGCOMM 1995).
// Who lies can become the root, as anybody can by beginning a survey.
type sounding struct {
	at     time.Duration
	depths []depth // of those who were neighbours then
	echoes int
}

// depth is what a sounding has shown of a neighbour. Either time is the timeout until it is known.
type depth struct {
	peer         *Peer
	trip, radius time.Duration
}

const (
	nearest      = 3  // links by which a node is judged: its slow ones carry no tree
	soundingWait = 12 // times its remoteness, so that a survey has crossed the overlay before one from a much worse place begins
)

// sound begins a sounding, unless one is under way or the last survey came less than so long ago.
func (s *Plumtree) sound(t *Topic, rest time.Duration) {
	if s.Survey == 0 || s.sounding != nil || s.survey.within(t, rest) {
		return
	}
	s.sounding = &sounding{at: t.Now()}
	for _, p := range t.Peers {
		s.sounding.depths = append(s.sounding.depths, depth{p, t.Timeout(), t.Timeout()})
		t.Send(p, &wire.Sounding{Space: t.Space, Stage: wire.Ping})
	}
}

// sounded takes a peer's part in a sounding.
func (s *Plumtree) sounded(t *Topic, p *Peer, f *wire.Sounding) {
	if f.Stage == wire.Ping && p.Link.Roomy() {
		t.Send(p, &wire.Sounding{Space: t.Space, Stage: wire.Echo})
		s.sound(t, s.Survey*3/4)
	}
	x := s.sounding
	if x == nil {
		return
	}
	switch i := slices.IndexFunc(x.depths, func(d depth) bool { return d.peer == p }); {
	case i < 0:
	case f.Stage == wire.Radius:
		x.depths[i].radius = time.Duration(f.Micros) * time.Microsecond
	case f.Stage == wire.Echo && x.depths[i].trip == t.Timeout():
		x.depths[i].trip = t.Now() - x.at
		if x.echoes++; x.echoes == nearest {
			radius := x.mean(t, func(d depth) time.Duration { return d.trip })
			for _, q := range t.Peers {
				t.Send(q, &wire.Sounding{Space: t.Space, Stage: wire.Radius, Micros: uint32(radius.Microseconds())})
			}
		}
	}
}

// remoteness is the round trip to the nearest neighbours' nearest, and a timeout at most.
func (x *sounding) remoteness(t *Topic) time.Duration {
	return x.mean(t, func(d depth) time.Duration { return d.trip + d.radius })
}

// mean is that of the least times, of which none counts for more than the timeout.
func (x *sounding) mean(t *Topic, of func(depth) time.Duration) (mean time.Duration) {
	times := slices.Repeat([]time.Duration{t.Timeout()}, nearest)
	for _, d := range x.depths {
		times = append(times, of(d))
	}
	slices.Sort(times)
	for _, d := range times[:nearest] {
		mean += d
	}
	return mean / nearest
}
