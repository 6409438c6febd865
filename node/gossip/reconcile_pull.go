package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/gossip/setdiff"
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// pull is the requester's end of a reconciliation session. An overdue pull loses the turn but continues, since its link
// may just be slow. No other pull starts on that link meanwhile, so pulls do not pile up behind a partition.
type pull struct {
	wire.Session
	claim wire.Frontier
	count uint32 // size of the log at the start
	since time.Duration
	until time.Duration // it loses the turn then, however much it delivers
	wait  flow.Stream

	isOverflow bool // the claim named an operation that the causal buffer had no room for

	cells  int   // number sent
	ranges int64 // number answered
	sorted setdiff.Sorted

	first    wire.IDs // the first operation received
	received int
	resumed  int // value of received at the last Resume

	isOverlapped bool // an earlier pull has been answered meanwhile, so this one may well bring the same operations
	hasRepeated  bool // it has done so since the last Resume
}

// maxOwed is the bytes that a supplier may send before it learns that another has been faster.
const maxOwed = 64 << 10

// deadline returns when the pull is overdue, unless it delivers more.
func (x *pull) deadline() time.Duration { return min(x.wait.Deadline(), x.until) }

// small reports whether a pull is expected to deliver little. Requests for missing parents do not wait for such pulls,
// which follow each other without a gap on slow links.
func (x *pull) small() bool { return x.claim.Count < x.count+pushOps && x.received < pushOps }

// startPull pulls what a neighbour claims, and no more than it had at the time, since later operations are still being
// broadcast. A node that is far behind pulls up to as much again: that broadcast will not reach it, and each further pull
// would cost a round trip per hop. Without a limit, a pull that was held up on a lossy link would bring all that others have
// supplied meanwhile.
func (s *spaceSync) startPull(p *partner) {
	if p.sketch == nil {
		p.sketch = &setdiff.Sketch{Salt: s.random.Uint64()}
	}
	s.releaseTurn()
	p.pulls++
	p.owed = maxOwed
	x := &pull{
		Session: wire.Session{Space: s.log.ID, Number: p.pulls},
		claim:   p.claim.Frontier, count: uint32(s.log.Count()), since: s.now, until: s.now + maxSyncDuration,
		wait: s.g.overlay.Downlink().Expect(s.patience(), s.now),
	}
	x.isOverflow = s.namesForgotten(&x.claim)
	if !x.small() {
		p.link.StreamedAt = s.now
	}
	p.pull, p.claim, s.turnHolder = x, nil, p
	s.claimants = slices.DeleteFunc(s.claimants, func(q *partner) bool { return q == p })
	f := wire.Pull{Session: x.Session, Upto: x.claim.Count, Count: x.count, Salt: p.sketch.Salt}
	isOpen := func(q *partner) bool { return q != p && q.pull != nil && !s.gone(q) } // its response may be in a queue
	f.Gently = s.now < s.slowStartUntil || s.g.overlay.Pace().StartsGently || slices.ContainsFunc(s.partners, isOpen) && !x.small()
	if s.now < s.urgentUntil || x.isOverflow || x.claim.Count >= x.count+pushOps {
		ahead := max(int64(x.claim.Count)-int64(x.count), pushOps)
		f.Upto = uint32(min(int64(x.claim.Count)+ahead, uncounted))
	}
	if heads := s.log.Heads(); len(heads) <= wire.MaxPullHeads {
		f.Heads = wire.IDsOf(heads...)
	}
	s.send(p, &f)
	s.reportBacklog()
}

// reportBacklog tells the overlay if a large pull has the turn. A peer that has advertised falsely before is not believed.
func (s *spaceSync) reportBacklog() {
	if s.busy() && !s.turnHolder.pull.small() && !s.turnHolder.suspect {
		s.g.overlay.NoteBacklog()
	}
}

// patience returns the least silence after which a pull loses the turn. A leaf cannot afford the duplicates of a second pull.
func (s *spaceSync) patience() time.Duration {
	return max(syncTimeout, s.g.overlay.Pace().Patience)
}

// releaseTurn takes the turn from a pull whose link has closed, and enters slow start. A relay may have closed the link
// because a frame exceeded its byte cap, and would keep doing so (NET-3).
func (s *spaceSync) releaseTurn() {
	if s.turnHolder != nil && s.gone(s.turnHolder) {
		s.turnHolder.suspect = s.turnHolder.suspect || s.turnHolder.pull.received == 0 // or a false advertiser could just disconnect
		s.turnHolder, s.slowStartUntil = nil, s.now+maxSyncDuration
	}
}

// onProgress serves the supplier's request if an honest supplier could have made it: at least a quarter more cells each
// time, and no more cells than there are operations.
func (s *spaceSync) onProgress(p *partner, f *wire.Progress) {
	switch x := p.pull; {
	case x == nil || x.Session != f.Session:
	case f.State == wire.NeedCells && f.Cells <= min(wire.MaxCells, x.count) && int(f.Cells) > x.cells*5/4 && s.stillNeeded(p):
		cells, hashed := p.sketch.Cells(s.log, x.count, x.cells, int(f.Cells))
		s.charge(hashed)
		x.cells = int(f.Cells)
		s.send(p, &wire.Cells{Session: x.Session, Cells: cells})
	case f.State == wire.More && s.g.overlay.Pace().OnePull && x.received > x.resumed:
		s.resumeAtLeaf(p)
	case f.State == wire.More && (x.received > x.resumed || x.hasRepeated) && s.now < x.deadline():
		s.resume(p)
	default:
		s.endPull(p)
	}
}

func (s *spaceSync) resume(p *partner) {
	x := p.pull
	if x.received == x.resumed {
		p.repeatsLeft = max(p.repeatsLeft-1, 0)
	}
	x.resumed, x.hasRepeated = x.received, false
	p.link.StreamedAt = s.now
	s.g.overlay.NoteBacklog()
	s.send(p, &wire.Resume{Session: x.Session})
}

// resumeAtLeaf lets only one pull go on, which is the first that has delivered: two would bring the same operations. It keeps the turn
// for as long as it delivers. A supplier that abuses this leaves the link without a queue, so that the leaf rejoins the mesh.
func (s *spaceSync) resumeAtLeaf(p *partner) {
	if s.turnHolder != p && s.busy() && s.turnHolder.pull.received > 0 {
		p.pull = nil
		return
	}
	x := p.pull
	if x.until = s.now + maxSyncDuration; s.now >= x.deadline() {
		s.endPull(p)
		return
	}
	s.turnHolder = p
	s.resume(p)
}

// onRanges sends the supplier fingerprints of what this node had in the ranges when the pull started.
func (s *spaceSync) onRanges(p *partner, f *wire.Ranges) {
	x := p.pull
	if x == nil || x.Session != f.Session {
		return
	}
	if x.ranges += int64(len(f.Ranges)); len(f.Ranges) == 0 || x.ranges > setdiff.MostRanges(x.count) || !s.stillNeeded(p) {
		s.endPull(p)
		return
	}
	if x.sorted == nil {
		x.sorted = setdiff.Sort(s.log, x.count, p.sketch.Salt)
		s.charge(x.count)
	}
	s.send(p, &wire.Fingerprints{Session: x.Session, Prints: x.sorted.Fingerprints(f.Ranges)})
}

// stillNeeded reports whether the pull's claim is still unsatisfied.
func (s *spaceSync) stillNeeded(p *partner) bool { return !s.satisfied(&p.pull.claim) }

// charge adds the virtual CPU time of hashing this many ids.
func (s *spaceSync) charge(ids uint32) { s.out.Cost += op.CostLookup * time.Duration(ids) }

// Supplied records the new operations in a response and reports whether they belong to a pull. Pulled operations are
// not broadcast, since most neighbours have long had them. They prolong the turn even if their pull has lost it, since
// one more pull would only fetch them again.
func (r *Reconciler) Supplied(l *overlay.Link, space op.SpaceID, fresh []*journal.Entry, now time.Duration) (pulled bool) {
	s, p := r.shared(l, space)
	if s == nil || p.pull == nil {
		return false
	}
	x, size := p.pull, 0
	for _, e := range fresh {
		if size += len(e.Op.Bytes); x.first == nil {
			x.first = wire.IDsOf(e.Op.ID)
		}
	}
	x.received += len(fresh)
	x.wait.Advance(size, now)
	r.g.overlay.Uplink().Reserve(now) // the next pack comes only after a Resume has passed it
	if s.turnHolder != nil && s.turnHolder != p {
		s.turnHolder.pull.wait.Extend(size, now)
	}
	return true
}

// Responded prolongs the turn for the late response to an earlier pull, even if that brings nothing new. It has taken the link's
// time, and each further pull would add another. The pull that has the turn may then repeat those operations, or none would
// get beyond them.
//
// A pack may also repeat a parent that was requested by id, since a supplier omits only what the same link has carried. If the pull
// ended there, its supplier would be suspect, and the next would wait for seconds.
func (r *Reconciler) Responded(l *overlay.Link, space op.SpaceID, ops [][]byte, now time.Duration) {
	s, p := r.shared(l, space)
	if s != nil && p.pull != nil && p.repeatsLeft > 0 {
		p.pull.hasRepeated = true
	}
	if s == nil || s.turnHolder == nil || p.owed == 0 {
		return
	}
	x := s.turnHolder.pull
	switch {
	case s.turnHolder != p:
		x.isOverlapped = true
	case x.isOverlapped:
		x.hasRepeated = true
	default:
		return
	}
	bytes := min(totalBytes(ops), p.owed)
	p.owed -= bytes
	x.wait.Extend(bytes, now)
}

func totalBytes(ops [][]byte) (n int) {
	for _, b := range ops {
		n += len(b)
	}
	return n
}

// endPull ends a pull and notifies the neighbours of what it delivered. If that is not what was claimed, either the
// supplier is Byzantine or short ids collided, so the next pull from it uses a new salt.
func (s *spaceSync) endPull(p *partner) {
	x := p.pull
	if p.pull = nil; s.turnHolder == p {
		s.turnHolder = s.findSupplier()
	}
	if p.suspect = !s.satisfied(&x.claim) || x.received == 0 && (p.suspect || s.now >= x.deadline()); p.suspect {
		p.sketch = nil
	}
	if !s.log.Waits() {
		p.repeatsLeft = 0
	}
	if x.received == 0 {
		if p.suspect {
			p.backoffUntil = s.now + syncTimeout
		}
		return
	}
	p.polledUntil = s.now + supplierMemory
	if wasFarBehind := x.isOverflow || x.received >= pushOps; wasFarBehind && !p.suspect {
		s.urgentUntil = s.now + syncTimeout
	}
	n := s.out.Note(step.NoteSynced)
	n.Peer, n.N = p.link.Peer, int64(x.received)
	for _, l := range s.g.overlay.Links() {
		if l == p.link || s.comparesOver(l, s.log.ID) {
			s.reportPull(s.partner(l), x)
		}
	}
}

// findSupplier returns a partner whose pull has lost the turn but delivers, or nil.
func (s *spaceSync) findSupplier() *partner {
	for _, p := range s.partners {
		if s.isLive(p) && p.pull.received > 0 {
			return p
		}
	}
	return nil
}

// reportPull sends the frontier after a pull, unless the partner has advertised the same operations.
func (s *spaceSync) reportPull(p *partner, x *pull) {
	if p.digest != s.log.HeadsDigest() && !s.keepsLagging(p) {
		s.sendFrontier(p, x.first)
	}
}
