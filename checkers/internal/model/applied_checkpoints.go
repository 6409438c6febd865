package model

import (
	"slices"
	"sort"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// appliedCheckpoint is a certificate that a host has had from one time until another.
type appliedCheckpoint struct {
	certificate *Operation
	from, until time.Duration
}

// earlyApplication is a host's admission of a Byzantine operation that no sample had shown yet.
type earlyApplication struct {
	host sim.HostID
	life uint32
	at   time.Duration
}

func (b *History) noteCheckpoint(e *sim.Event) {
	o, n := b.LastNotedOp, e.Effect.(*step.Note)
	switch {
	case n.Kind != step.NoteApplied:
	case o == nil:
		if b.appliedEarly == nil {
			b.appliedEarly = map[decode.Key][]earlyApplication{}
		}
		b.appliedEarly[n.Op] = append(b.appliedEarly[n.Op], earlyApplication{e.Host, e.Life, e.Key.At})
	case o.Certificate != nil:
		if o.IsUpgrade() {
			b.noteUpgrade(e, o)
		}
		b.addCertified(e.Host, o, e.Key.At)
	}
}

// noteEarlyCheckpoint records who has applied an operation that has only now become known, if it is a certificate.
func (b *History) noteEarlyCheckpoint(o *Operation) {
	for _, x := range b.appliedEarly[o.ID] {
		if o.Certificate != nil && x.life == b.Lives[x.host] {
			b.addCertified(x.host, o, x.at)
		}
	}
	delete(b.appliedEarly, o.ID)
}

// addCertified records that a host has had a certificate since a time of its current boot.
func (b *History) addCertified(h sim.HostID, o *Operation, since time.Duration) {
	if b.certified == nil {
		b.certified = map[sim.HostID][]appliedCheckpoint{}
	}
	list := b.certified[h]
	i := sort.Search(len(list), func(i int) bool { return list[i].from > since })
	b.certified[h] = slices.Insert(list, i, appliedCheckpoint{o, since, truth.Forever})
}

// noteUpgrade makes an upgrade known before any sample shows it. A beacon signs in to vote.
func (b *History) noteUpgrade(e *sim.Event, o *Operation) {
	b.Resolve(o)
	if t := b.Truth.Host(e.Host); t.Beacon && len(o.Certificate.Value.Next.Members) > 0 {
		b.beginSession(e, t.Identity, nil)
	}
}

// forgetCheckpoints follows a boot, whose disk may lack them.
func (b *History) forgetCheckpoints(e *sim.Event) {
	for i := range b.certified[e.Host] {
		applied := &b.certified[e.Host][i]
		applied.until = min(applied.until, e.Key.At)
	}
}

// MayHaveErasedSince reports whether a host has applied a checkpoint that may erase text of a space, and that it lacked at a time.
func (b *History) MayHaveErasedSince(h sim.HostID, s *Space, at time.Duration) bool {
	later := b.checkpointsSince(h, s, at)
	// The last one applied need not be the newest: a boot applies older ones again, and its disk may lack the newest.
	for _, c := range newestOf(later) {
		if slices.ContainsFunc(later, s.ErasuresUpTo(c).Erases) {
			return true
		}
	}
	return b.hasUnresolvedCertificate(h, s.ID, at)
}

// AwaitsPayloads reports whether a host lacks a payload in the causal past of some heads, and has no checkpoint that erases it. Its
// peer has then erased the payload first, or withholds it.
func (b *History) AwaitsPayloads(h sim.HostID, s *Space, heads []decode.Key) bool {
	lacks := b.LacksOf(h)
	if len(lacks) == 0 {
		return false
	}
	past := s.SetAt(heads)
	inPast := func(id decode.Key) bool { return past != nil && slices.Contains(past.Ops, b.Ops[id]) }
	if !lacks.Exceed(nil, inPast) {
		return false
	}
	var held []*Checkpoint
	for _, x := range b.certified[h] {
		if o := x.certificate; x.until == truth.Forever && b.Resolve(o) && o.Space == s && o.Proves != nil {
			held = append(held, o.Proves)
		}
	}
	erasesAll := func(c *Checkpoint) bool { return !lacks.Exceed(s.ErasuresUpTo(c).Erased, inPast) }
	return !slices.ContainsFunc(newestOf(held), erasesAll)
}

// newestOf returns those of some checkpoints that have no child among them.
func newestOf(some []*Checkpoint) []*Checkpoint {
	isAmong := func(c *Checkpoint) bool { return slices.Contains(some, c) }
	return slices.DeleteFunc(slices.Clone(some), func(c *Checkpoint) bool { return slices.ContainsFunc(c.Children, isAmong) })
}

// hasUnresolvedCertificate reports whether, since a time, a host has applied a certificate that follows a Byzantine operation that no
// sample has shown yet. What that checkpoint covers, and whether it counts, is not known.
func (b *History) hasUnresolvedCertificate(h sim.HostID, space decode.Key, since time.Duration) bool {
	return slices.ContainsFunc(b.certified[h], func(x appliedCheckpoint) bool {
		return x.from >= since && decode.ToKey(x.certificate.Header.Space) == space && !b.Resolve(x.certificate)
	})
}

// checkpointsSince returns the checkpoints of a space that a host lacked at a time and has applied since, in that order.
func (b *History) checkpointsSince(h sim.HostID, s *Space, at time.Duration) (later []*Checkpoint) {
	had := map[*Checkpoint]bool{}
	for _, x := range b.certified[h] {
		o := x.certificate
		switch {
		case !b.Resolve(o) || o.Space != s || o.Proves == nil || had[o.Proves]:
		case x.from >= at:
			later = append(later, o.Proves)
		case at < x.until:
			had[o.Proves] = true
		}
	}
	return later
}

func (s *Space) checkpointsBranch() bool {
	return slices.ContainsFunc(s.Checkpoints, func(c *Checkpoint) bool { return len(c.Children) > 1 })
}

// isFinalAt reports whether a host is known to have had a checkpoint that covers an operation throughout an interval. It
// returns false if the space's checkpoints branch, since any may then have ceased to count.
func (b *History) isFinalAt(o *Operation, h sim.HostID, from, to time.Duration) bool {
	return !o.Space.checkpointsBranch() && slices.ContainsFunc(b.certified[h], func(x appliedCheckpoint) bool {
		c := x.certificate.Proves
		return x.from <= from && to < x.until && x.certificate.Space == o.Space && c != nil && c.Cut.Has(o.Index)
	})
}
