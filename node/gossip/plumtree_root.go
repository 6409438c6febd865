package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// rootElection chooses the root for a tree rebuild, using Sounding frames. Nearly every path in the tree passes through
// the root, so it should be where links are fast. A ping is flooded; each node measures its round-trip times and sends
// their mean to its neighbours. Each node then waits in proportion to its remoteness, and the first rebuild suppresses
// the others (like the timers of SRM; Floyd et al., SIGCOMM 1995). A Byzantine node can make itself the root, as it
// could anyway by starting a rebuild.
type rootElection struct {
	at     time.Duration
	rtts   []neighbourRTT // of the neighbours at the start
	echoes int
}

// neighbourRTT holds the round-trip time to a neighbour and the mean that the neighbour reported. Each equals the
// timeout until it is known.
type neighbourRTT struct {
	peer        *Peer
	rtt, radius time.Duration
}

const (
	nearestLinks        = 3  // a node is rated by its fastest links, since the tree avoids the slow ones
	electionDelayFactor = 12 // times remoteness, so a rebuild crosses the overlay before a much worse root starts one
)

// startElection starts a root election, unless one is in progress or the last rebuild was less than rest ago.
func (s *Plumtree) startElection(t *Topic, rest time.Duration) {
	if s.Survey == 0 || s.election != nil || s.rebuild.within(t, rest) {
		return
	}
	s.election = &rootElection{at: t.Now()}
	for _, p := range t.Peers {
		s.election.rtts = append(s.election.rtts, neighbourRTT{p, t.Timeout(), t.Timeout()})
		t.Send(p, &wire.Sounding{Space: t.Space, Stage: wire.Ping})
	}
}

// onSounding handles a peer's election frame.
func (s *Plumtree) onSounding(t *Topic, p *Peer, f *wire.Sounding) {
	if f.Stage == wire.Ping && p.Link.Roomy() {
		t.Send(p, &wire.Sounding{Space: t.Space, Stage: wire.Echo})
		s.startElection(t, s.Survey*3/4)
	}
	x := s.election
	if x == nil {
		return
	}
	switch i := slices.IndexFunc(x.rtts, func(d neighbourRTT) bool { return d.peer == p }); {
	case i < 0:
	case f.Stage == wire.Radius:
		x.rtts[i].radius = time.Duration(f.Value) * time.Microsecond
	case f.Stage == wire.Echo && x.rtts[i].rtt == t.Timeout():
		x.rtts[i].rtt = t.Now() - x.at
		if x.echoes++; x.echoes == nearestLinks {
			radius := x.mean(t, func(d neighbourRTT) time.Duration { return d.rtt })
			for _, q := range t.Peers {
				t.Send(q, &wire.Sounding{Space: t.Space, Stage: wire.Radius, Value: uint32(radius.Microseconds())})
			}
		}
	}
}

// remoteness estimates the two-hop round-trip time over the fastest links. It is at most the timeout.
func (x *rootElection) remoteness(t *Topic) time.Duration {
	return x.mean(t, func(d neighbourRTT) time.Duration { return d.rtt + d.radius })
}

// mean returns the mean of the nearestLinks lowest times, each capped at the timeout.
func (x *rootElection) mean(t *Topic, of func(neighbourRTT) time.Duration) (mean time.Duration) {
	times := slices.Repeat([]time.Duration{t.Timeout()}, nearestLinks)
	for _, d := range x.rtts {
		times = append(times, of(d))
	}
	slices.Sort(times)
	for _, d := range times[:nearestLinks] {
		mean += d
	}
	return mean / nearestLinks
}
