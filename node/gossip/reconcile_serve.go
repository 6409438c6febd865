package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/gossip/setdiff"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	packsPerResume    = 4                  // frames of operations sent before the requester must send Resume
	maxPullsPerWindow = limits.PullsServed // pulls served to one neighbour per syncTimeout

	slowStartBytes = 768 // operation bytes in the first frame in slow start; each later frame may be a quarter larger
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
	packs     int      // packs that may be sent before the next Resume
	packLimit int      // bytes of operations in the next pack
}

// onPull starts a session, replacing any other, and tries the first tier (heads).
func (s *spaceSync) onPull(p *partner, f *wire.Pull) {
	if p.server == nil {
		p.server = &pullServer{}
	}
	x, n := p.server, uint32(s.log.Count())
	p.renewWindow(s.now)
	x.pullSession = &pullSession{Session: f.Session, upto: min(f.Upto, n), ours: n, theirs: f.Count, active: s.now, packLimit: packBytes}
	if f.Gently || s.now < s.slowStartUntil {
		x.packLimit = slowStartBytes
	}
	if p.pullsServed++; p.pullsServed > maxPullsPerWindow {
		s.finish(p, wire.Refused)
		return
	}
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

// startSending starts to send the entries that the requester lacks, which must be sorted.
func (s *spaceSync) startSending(p *partner, lacks []uint32) {
	x := p.server
	x.decoder, x.search, x.packs = nil, nil, packsPerResume
	x.remaining = slices.DeleteFunc(lacks, func(i uint32) bool { return i >= x.upto })
	if !feature.Upgrades.InProtocol(p.link.Version) { // it would refuse these, and pull them again and again
		x.remaining = slices.DeleteFunc(x.remaining, func(i uint32) bool { return !s.log.BeforeUpgrade(i) })
	}
	s.sendPacks(p)
}

func (s *spaceSync) onResume(p *partner, f *wire.Resume) {
	if x := s.serving(p, f.Session); x != nil && len(x.remaining) > 0 {
		x.packs = packsPerResume
		s.sendPacks(p)
	}
}

// Drained resumes sending on a link that has regained credit.
func (r *Reconciler) Drained(l *overlay.Link, now time.Duration, out *step.Effects) {
	r.now, r.out = now, out
	for _, space := range l.Shared {
		s, p := r.shared(l, space)
		if s == nil {
			continue
		}
		if s.sendWanted(p); p.server != nil && p.server.pullSession != nil && p.server.packs > 0 {
			s.sendPacks(p)
		}
	}
}

// sendPacks sends packs as far as the link's credit allows. No peer gets more than one copy of the log per rate-limit
// window. An honest peer needs more only if it lost what it was sent; it is then told that there is more, receives
// nothing, and turns to another neighbour.
func (s *spaceSync) sendPacks(p *partner) {
	x := p.server
	for p.renewWindow(s.now); len(x.remaining) > 0 && x.packs > 0 && p.opsServed < s.log.Count() && p.link.Roomy(); x.packLimit = min(x.packLimit+x.packLimit/4, packBytes) {
		if x.packLimit >= pushBytes { // all smaller frames together are less than one pack
			x.packs--
		}
		var ops []*op.Operation
		size := 0
		for _, i := range x.remaining[:min(len(x.remaining), packOps, s.log.Count()-p.opsServed)] {
			if size += len(s.log.Op(i).Bytes); size > x.packLimit && len(ops) > 0 {
				break
			}
			ops = append(ops, s.log.Op(i))
		}
		x.remaining, x.active = x.remaining[len(ops):], s.now
		p.opsServed += len(ops)
		b := ops[0].Bytes
		if len(ops) > 1 {
			b = s.g.journal.Pack(ops, s.out)
		}
		s.send(p, &wire.Push{Space: s.log.ID, Ops: [][]byte{b}})
	}
	if len(x.remaining) == 0 {
		s.finish(p, wire.Done)
	} else if x.packs == 0 || p.opsServed >= s.log.Count() {
		x.packs = 0
		s.send(p, &wire.Progress{Session: x.Session, State: wire.More})
	}
}

func (s *spaceSync) finish(p *partner, state uint8) {
	s.send(p, &wire.Progress{Session: p.server.Session, State: state})
	p.server.pullSession = nil
}
