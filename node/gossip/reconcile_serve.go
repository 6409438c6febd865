package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/gossip/setdiff"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	maxPullsPerWindow = limits.PullsServed // pulls served to one neighbour per syncTimeout

	// The requester gives up sooner, but its last frame may be long in a queue.
	maxIdleSession = 2*maxSyncDuration + 2*timing.LongestWait
)

// pullServer serves the pulls on one link, one at a time.
type pullServer struct {
	*pullSession
	sketch setdiff.Sketch // under the neighbour's salt
}

// pullSession is the supplier's end of a reconciliation session. At any time it has a decoder, a range search, or the
// list of entries left to send.
type pullSession struct {
	wire.Session
	upto         uint32
	ours, theirs uint32        // operations at each end at the start
	active       time.Duration // time of the last progress

	decoder   *setdiff.Decoder
	need      int // total cells requested
	search    *setdiff.Search
	remaining []uint32 // entries in ascending order, so parents come first
	packLimit int      // bytes of operations in the next pack

	isTurnedAway bool // the requester must get the rest elsewhere
	isAdmitted   bool // it has begun although the node was draining a backlog
	isOnTrial    bool // the requester may be getting the same packs elsewhere, so the first goes alone
	isSending    bool // the requester waits for the remaining entries
	isResumed    bool // the requester has answered a pack
	unanswered   int  // packs that no Resume has answered

	requestedAt time.Duration // when the requester last asked for packs
}

// onPull starts a session, replacing any other, and tries the first tier (heads).
func (s *spaceSync) onPull(p *partner, f *wire.Pull) {
	if p.server == nil {
		p.server = &pullServer{}
	}
	x, n := p.server, uint32(s.log.Count())
	p.renewWindow(s.now)
	p.noteHeads(f.Heads)
	x.pullSession = &pullSession{Session: f.Session, upto: min(f.Upto, n), ours: n, theirs: f.Count, active: s.now, packLimit: packBytes}
	if f.Gently || s.now < s.slowStartUntil {
		x.packLimit = slowStartBytes
	}
	x.isOnTrial = f.Gently
	if p.pullsServed++; p.pullsServed > maxPullsPerWindow {
		s.finish(p, wire.Refused)
		return
	}
	s.dropAbandoned(p)
	if s.turnsAway(p) { // finding the difference would take the link's time too
		s.turnAway(p, f)
		return
	}
	x.isAdmitted = s.g.overlay.Pace().NoRivals
	if lacks, ok := s.log.Beyond(f.Heads, f.Count); ok {
		s.startSending(p, lacks)
		return
	}
	if x.sketch.Salt != f.Salt {
		x.sketch = setdiff.Sketch{Salt: f.Salt}
	}
	x.decoder = &setdiff.Decoder{Gap: int64(n) - int64(f.Count)}
	s.askCells(p)
}

// turnAway sends a requester to another neighbour before the difference is known. A peer with fewer operations does not answer
// frontiers, so its request is the only sign that it has others.
func (s *spaceSync) turnAway(p *partner, f *wire.Pull) {
	if absent, _ := s.countMissing(f.Heads); absent > 0 && p.pull == nil {
		s.addClaim(p, &wire.Frontier{Count: f.Count, Heads: slices.Clone(f.Heads)})
	}
	p.server.isTurnedAway = true
	s.send(p, &wire.Progress{Session: p.server.Session, State: wire.More})
}

// serving returns the server of a session in progress, or nil.
func (s *spaceSync) serving(p *partner, session wire.Session) *pullServer {
	x := p.server
	if x == nil || x.pullSession == nil || x.Session != session {
		return nil
	}
	x.active = s.now
	return x
}

// askCells continues the second tier (sketch), unless it would take too many cells, or more than listing all of the
// requester's operations.
func (s *spaceSync) askCells(p *partner) {
	x := p.server
	if need := x.decoder.Need(); need <= int64(min(wire.MaxCells, x.theirs)) {
		x.need = int(need)
		s.send(p, &wire.Progress{Session: x.Session, State: wire.NeedCells, Cells: uint32(need)})
	} else {
		s.fallBack(p)
	}
}

func (s *spaceSync) onCells(p *partner, f *wire.Cells) {
	x := s.serving(p, f.Session)
	if x == nil {
		return
	}
	if x.decoder == nil || x.decoder.Len()+len(f.Cells) != x.need {
		s.finish(p, wire.Refused)
		return
	}
	ours, hashed := x.sketch.Cells(s.log, x.ours, x.decoder.Len(), x.need)
	if s.charge(hashed); !x.decoder.Add(ours, f.Cells) {
		s.askCells(p)
	} else if lacks, ok := x.decoder.Ours(s.log, x.ours, x.sketch.Salt); ok {
		s.startSending(p, lacks)
	} else {
		s.fallBack(p)
	}
}

// fallBack starts the third tier (ranges).
func (s *spaceSync) fallBack(p *partner) {
	x := p.server
	x.decoder, x.search = nil, setdiff.NewSearch(setdiff.Sort(s.log, x.upto, x.sketch.Salt), x.theirs)
	s.charge(x.upto)
	s.askRanges(p)
}

func (s *spaceSync) askRanges(p *partner) {
	x := p.server
	if ranges := x.search.Ranges(); len(ranges) > 0 {
		s.send(p, &wire.Ranges{Session: x.Session, Ranges: ranges})
		return
	}
	slices.Sort(x.search.Ours)
	s.startSending(p, x.search.Ours)
}

func (s *spaceSync) onFingerprints(p *partner, f *wire.Fingerprints) {
	switch x := s.serving(p, f.Session); {
	case x == nil:
	case x.search != nil && x.search.Take(f.Prints):
		s.askRanges(p)
	default:
		s.finish(p, wire.Refused)
	}
}

func (s *spaceSync) finish(p *partner, state uint8) {
	s.send(p, &wire.Progress{Session: p.server.Session, State: state})
	p.server.pullSession = nil
	if record := s.g.copies.of(p.link, s.log); record != nil {
		record.suppliesUntil = 0
	}
}
