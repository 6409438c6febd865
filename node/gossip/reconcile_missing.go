package gossip

import (
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// missingParent tracks a causal parent that has not arrived.
type missingParent struct {
	since   time.Duration // when Repair first found it missing
	askedOn step.Conn     // the connection on which it was requested; 0 if none yet
}

// Repair starts pulls for claims that are due, and requests missing parents. It reports whether it must be called again.
func (r *Reconciler) Repair(now time.Duration, out *step.Effects) (pending bool) {
	r.now, r.out = now, out
	for _, log := range r.g.journal.Logs() {
		s := r.space(log)
		if !log.Waits() {
			s.missingParents = nil
		} else if s.mayRepair() {
			s.repair()
		}
		if s.startNextPull() || log.Waits() {
			s.probeBehindPulls()
			pending = true
		}
	}
	return pending
}

// probeBehindPulls finds out whether a pull is unanswered because of a queue on this node's link, or because its peer has failed.
func (s *spaceSync) probeBehindPulls() {
	for _, p := range s.partners {
		if p.pull != nil && p.pull.received == 0 {
			s.g.overlay.ProbeBehind(p.pull.since, s.out)
		}
	}
}

// mayRepair reports whether missing parents may be requested beside the pulls, which may bring them too.
func (s *spaceSync) mayRepair() bool {
	if s.g.overlay.Pace().OnePull {
		return !slices.ContainsFunc(s.partners, s.isAwaited)
	}
	return !s.busy() || s.turnHolder.suspect || s.turnHolder.pull.small()
}

// repair requests the parents that were also missing at the last call and that the broadcast does not await. It asks
// the peer that sent the child, which either has them or bears the cost of having invented them. It asks once, since
// the channel is reliable. Anything that the peer withholds shows up in other peers' frontiers.
func (s *spaceSync) repair() {
	if s.missingParents == nil {
		s.missingParents = map[op.ID]missingParent{}
	}
	const usualMissing = 256 // room on the stack, since a log that waits is repaired several times a second
	owed := map[*overlay.Link][]op.ID{}
	var owing step.Addr    // of the previous id; those of one peer follow each other
	var link *overlay.Link // to it
	for _, id := range s.log.AppendMissing(make([]op.ID, 0, usualMissing)) {
		w, seen := s.missingParents[id]
		if !seen {
			s.missingParents[id] = missingParent{since: s.now}
			continue
		}
		if s.now < w.since+syncTimeout && s.awaited(s.log.ID, id) {
			continue
		}
		if peer, _ := s.log.Owing(id); peer != owing {
			owing, link = peer, s.openLinkTo(peer)
		}
		if link != nil && link.Conn != w.askedOn {
			owed[link] = append(owed[link], id)
		}
	}
	for _, l := range s.g.overlay.Links() {
		s.requestParents(l, owed[l])
	}
}

// openLinkTo returns the first link to a peer that is open for the space, or nil.
func (s *spaceSync) openLinkTo(peer step.Addr) *overlay.Link {
	for _, l := range s.g.overlay.Links() {
		if l.Peer == peer && l.Open(s.log.ID) {
			return l
		}
	}
	return nil
}

// requestParents requests parents by id, or everything that the neighbour has if the gaps have led further and further back.
func (s *spaceSync) requestParents(l *overlay.Link, ids []op.ID) {
	if len(ids) == 0 || !l.Roomy() {
		return
	}
	for _, id := range ids {
		s.missingParents[id] = missingParent{s.missingParents[id].since, l.Conn}
	}
	if slices.Contains(s.log.Deep(), l.Peer) {
		if l.Version >= wire.V3 {
			s.addClaim(s.partner(l), &wire.Frontier{Count: uncounted, Pulled: wire.IDsOf(ids[0])})
			return
		}
		s.g.catchUp(l, s.log, s.now, s.out)
	}
	const mostRepeats = 4
	record := s.recordOf(l.Peer)
	record.repeatsLeft = min(record.repeatsLeft+len(ids), mostRepeats)
	s.g.overlay.Send(l, step.Reliable, &wire.Want{Space: s.log.ID, IDs: wire.IDsOf(ids...)}, s.out)
}

// onWant handles a request by id. The request is not repeated, so operations are queued if the link has no credit. The
// peer must pull whatever exceeds its quota or the queue (I16).
func (s *spaceSync) onWant(p *partner, f *wire.Want) {
	for id := range f.IDs.All() {
		e, ok := s.log.Get(id)
		fits := ok && s.g.cfg.Limits.Allows(limits.WantedOpsLimit, len(p.wanted)+1)
		if fits && !slices.Contains(p.wanted, e) && s.g.overlay.Grants(p.link, len(e.Op.Bytes)) {
			p.wanted = append(p.wanted, e)
		}
	}
	s.sendWanted(p)
}

// sendWanted sends the requested operations as far as the link's credit allows.
func (s *spaceSync) sendWanted(p *partner) {
	sent := 0
	s.g.batches(p.wanted, func(ops [][]byte) {
		if p.link.Roomy() {
			s.send(p, &wire.Push{Space: s.log.ID, Ops: ops})
			sent += totalBytes(ops)
			record := s.g.copies.forFrame(p.link, s.log, totalBytes(ops))
			for _, e := range p.wanted[:len(ops)] {
				record.add(e.Index)
			}
			p.wanted = p.wanted[len(ops):]
		}
	})
	if sent > 0 { // a probe between the frames could take the last of the credit
		s.g.overlay.MeasureData(p.link, sent, s.out)
	}
}

// uncounted is the count of a claim that did not come from a frontier.
const uncounted = math.MaxUint32
