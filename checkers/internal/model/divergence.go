package model

import (
	"slices"
	"time"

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
