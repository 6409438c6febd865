package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Hosts of v0.4 count every force and every act of a former owner, and take no placement from a force. Once that matters, they
// refuse what the others write, vote on another branch or wait for other beacons, so any property may fail at any host.

// DivergedBy returns that defect if it had struck by a time, or nil.
func (b *History) DivergedBy(at time.Duration) *truth.KnownGap { return b.divergence(at, 0) }

// DivergesAt is DivergedBy, but nil once all those hosts have been updated.
func (b *History) DivergesAt(at time.Duration) *truth.KnownGap { return b.divergence(at, at) }

// divergence returns the defect if it had struck by a time, and a host still had it then and at another.
func (b *History) divergence(by, still time.Duration) *truth.KnownGap {
	for _, s := range b.Spaces {
		since := b.firstDisputedAct(s)
		for h := sim.HostID(1); since <= by && int(h) <= len(b.Truth.Hosts); h++ {
			defect := b.gapSince(h, max(since, still), truth.RecoveryUndoesFinal)
			if defect != nil {
				return defect
			}
		}
	}
	return nil
}

// gapSince returns a gap that a host may have had at or after a time, or nil.
func (b *History) gapSince(h sim.HostID, since time.Duration, g truth.Gap) *truth.KnownGap {
	for life := b.Lives[h]; life > 0; life-- {
		defect := truth.GapIn(b.Truth.Host(h), life, g)
		if defect != nil || b.bootedAt[h] < since {
			return defect
		}
	}
	return nil
}

// firstDisputedAct returns when an operation was first signed that v0.4 may treat differently, or Forever.
func (b *History) firstDisputedAct(s *Space) time.Duration {
	at := truth.Forever
	for _, f := range b.Forces {
		if f.Space == s && (f.Moves || s.checkpointsBranch()) {
			at = min(at, f.Op.At)
		}
	}
	if len(s.successions) == 0 {
		return at
	}
	for _, o := range s.Ops {
		needsOwner := o.Kind == EpochKind || o.Kind == PlaceKind
		lapses := func(c *Checkpoint) bool { return !c.Cut.Has(o.Index) && s.IsByFormerOwner(o, c) }
		if needsOwner && o.ByOwner && slices.ContainsFunc(s.Checkpoints, lapses) {
			at = min(at, o.At)
		}
	}
	return at
}

// DefectWhileResigning returns the known defect that explains a denial during its user's resignation, or nil.
func (b *History) DefectWhileResigning(denied *Request) *truth.KnownGap {
	if !b.IsResigningDuring(denied) {
		return nil
	}
	return truth.GapIn(b.Truth.Host(denied.Host), denied.Life, truth.DeniesWhileResigning)
}

// IsResigningDuring reports whether the resignation of a denied request's user was pending in its tab when that was decided.
func (b *History) IsResigningDuring(denied *Request) bool {
	return b.isPendingDuring(denied, func(r *Request) bool { return r.Kind == "demote" && slices.Contains(r.Named, denied.Identity) })
}

// IsLinkingDuring reports whether the acceptance of a link was pending in a denied request's tab when that was decided.
func (b *History) IsLinkingDuring(denied *Request) bool {
	return b.isPendingDuring(denied, func(r *Request) bool { return r.Kind == "accept_link" && r != denied && r.Signed != nil })
}

// IsDemotingDuring reports whether a demotion was pending in a denied request's tab when that was decided.
func (b *History) IsDemotingDuring(denied *Request) bool {
	return b.isPendingDuring(denied, func(r *Request) bool { return r.Kind == "demote" && r != denied && r.Signed != nil })
}

func (b *History) isPendingDuring(denied *Request, matches func(*Request) bool) bool {
	decidedAt := denied.RepliedAt
	if denied.Signed != nil {
		decidedAt = denied.Signed.At
	}
	for _, r := range b.Requests {
		isSameTab := r.Host == denied.Host && r.Life == denied.Life
		isPending := r.At <= decidedAt && (r.FirstStatus == 0 || r.RepliedAt >= decidedAt)
		if isSameTab && isPending && matches(r) {
			return true
		}
	}
	return false
}

// DiscardedByRollback returns the known defect by which a later boot of an operation's host took it for damage, or nil.
func (b *History) DiscardedByRollback(o *Operation) *truth.KnownGap {
	if o == nil || !o.Honest || len(o.Payloads) == 0 {
		return nil
	}
	return b.GapAfter(o, truth.DiscardsPayloads)
}

// GapAfter returns a known defect if an operation's host had it in a boot after the one that signed the operation, or else nil.
func (b *History) GapAfter(o *Operation, g truth.Gap) (defect *truth.KnownGap) {
	for life := o.Life + 1; life <= b.Lives[o.Host] && defect == nil; life++ {
		defect = truth.GapIn(b.Truth.Host(o.Host), life, g)
	}
	return defect
}

// DefectOfSecondCopies returns the known defect by which a host may show text twice that several devices have rewritten, or nil.
func (b *History) DefectOfSecondCopies(h sim.HostID, life uint32, space decode.Key) *truth.KnownGap {
	defect := truth.GapIn(b.Truth.Host(h), life, truth.ShowsSecondCopies)
	if defect == nil || b.SpaceByID[space] == nil {
		return nil
	}
	first := map[decode.ElementID]*Operation{}
	for _, o := range b.SpaceByID[space].Ops {
		switch document := o.RewrittenDocument(); {
		case document == decode.ElementID{}:
		case first[document] == nil:
			first[document] = o
		case first[document].Chain.Device != o.Chain.Device:
			return defect
		}
	}
	return nil
}

// ClockDefect returns the known defect by which a wrong clock may have dated one of the space's checkpoints, or nil.
func (s *Space) ClockDefect() *truth.KnownGap {
	if s.history.Truth.AllWork(truth.Clocks, truth.Forever) {
		return nil
	}
	for _, c := range s.Checkpoints[min(1, len(s.Checkpoints)):] {
		defect := s.history.MakersGap(c, truth.TrustsWrongClocks)
		if defect != nil {
			return defect
		}
	}
	return nil
}

// MakersGap returns a gap of the node that forced a checkpoint, or else of one of those that voted on it, or nil.
func (b *History) MakersGap(c *Checkpoint, g truth.Gap) *truth.KnownGap {
	if c.Term != 0 && c.Certificates[0].Honest {
		return b.gapInAnyBoot(c.Certificates[0].Host, g)
	}
	return b.VotersGap(c.Parent.Voters, g)
}

// VotersGap returns a gap that one of some honest voters has had, or nil.
func (b *History) VotersGap(voters Voters, g truth.Gap) (gap *truth.KnownGap) {
	for _, m := range voters.Members {
		if gap == nil && b.Identities[m.Key] {
			gap = b.gapInAnyBoot(sim.HostID(m.Addr), g)
		}
	}
	return gap
}

func (b *History) gapInAnyBoot(h sim.HostID, g truth.Gap) (gap *truth.KnownGap) {
	for life := uint32(1); gap == nil && life <= b.Lives[h]; life++ {
		gap = truth.GapIn(b.Truth.Host(h), life, g)
	}
	return gap
}

// DefectAmongManyHeads returns the known defect by which a host denies a write for want of a grant that it has, or nil. A log has at
// most one head for each chain.
func (b *History) DefectAmongManyHeads(denied *Request) *truth.KnownGap {
	const maxParents = 64
	chains := 0
	space := b.SpaceByID[denied.Space]
	if space == nil {
		return nil
	}
	for _, o := range space.Ops {
		if o.Header.Seq == 1 && o.At <= denied.RepliedAt {
			chains++
		}
	}
	if chains <= maxParents {
		return nil
	}
	return truth.GapIn(b.Truth.Host(denied.Host), denied.Life, truth.OmitsOwnGrant)
}

// DefectWhileEclipsed returns the known defect by which a host without contacts is now connected only to Byzantine replicas, or nil.
func (b *History) DefectWhileEclipsed(h sim.HostID) *truth.KnownGap {
	gap := truth.GapIn(b.Truth.Host(h), b.Lives[h], truth.NoSampledAnchors)
	if gap == nil || b.Truth.Exposed == 0 || b.Truth.Unvetted {
		return nil
	}
	isSurrounded := false
	for _, c := range b.Conns.AllOpen(h) {
		peer := b.Truth.Host(c.Peer)
		if peer.Honest && len(peer.Spaces) > 0 {
			return nil
		}
		isSurrounded = isSurrounded || len(peer.Spaces) > 0
	}
	if !isSurrounded {
		return nil
	}
	return gap
}

// Defect returns the known defect that explains why a durable write is stranded, or nil. Each of its holders that has not failed
// must have that defect, and have left a lost ancestor off its disk.
func (s *Stranded) Defect(o *Operation) (gap *truth.KnownGap) {
	if o == nil || s.isReplicated(o) {
		return nil
	}
	for _, h := range o.holders {
		if s.hasFailed(h, o) {
			continue
		}
		gap = s.history.gapSince(h, o.At, truth.ReceiptsWithoutAncestors)
		if s.history.evictedAt[h] > o.At {
			gap = s.history.gapSince(h, o.At, truth.EvictsPromisedAncestors)
		}
		if gap == nil || !s.lacksLostAncestor(h, o) {
			return nil
		}
	}
	return gap
}

// DefectOfPolls returns the known defect by which the polls of many spaces fill the link of one of some hosts, or nil. The host or any
// of its peers may have it.
func (s *Stalls) DefectOfPolls(hosts ...sim.HostID) *truth.KnownGap {
	const ratePerSpace = 6400 // in bit/s; with the defect, ten spaces fit on the slowest link
	if s.truth.Net.Rates == nil {
		return nil
	}
	for _, h := range hosts {
		up, down := s.truth.Net.Rates(h)
		isFilled := func(rate float64) bool {
			return isSlow(rate) && rate < float64(ratePerSpace*len(s.truth.Host(h).Spaces))
		}
		if !isFilled(up) && !isFilled(down) {
			continue
		}
		for _, end := range append(s.Peers(h), h) {
			for _, release := range truth.ReleasesOf(s.truth.Host(end)) {
				if gap := truth.GapOf(release, truth.PollsEverySpace); gap != nil {
					return gap
				}
			}
		}
	}
	return nil
}
