// Package keepers says for how long a write may wait for the hosts that keep its content. See node/internal/content.
package keepers

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	maxOfferDelay = 32 * time.Second // the longest time between two offers of the same content
	windowBytes   = 64 << 10         // what a keeper fetches in one round trip
)

// MayWait reports whether a write's content explains all the time for which its client has waited for the reply durable.
func MayWait(b *model.History, r *model.Request, end sim.End) bool {
	if r.ContentBytes == 0 {
		return false
	}
	waitedUntil := end.At
	switch {
	case r.DurableAt > 0:
		waitedUntil = r.DurableAt
	case r.HostDown:
		waitedUntil = r.HostDownAt
	}
	return waitedUntil <= deadline(b, r, end)
}

// deadline returns by when a write's content must be durable, or truth.Forever if nobody has to keep it.
func deadline(b *model.History, r *model.Request, end sim.End) time.Duration {
	t := b.Truth
	canKeep := func(h sim.HostID) bool {
		hasStore := truth.AlwaysSpeaks(t.Host(h), feature.ContentStore.Release())
		return hasStore && t.ServesNow(h, end.View) && t.Works(h, truth.DiskSpace|truth.KnownFormat, end.At-1, truth.Forever)
	}
	isOutOfReach := func(p *model.PlacementProposal) bool {
		return t.TooFarFrom(&p.Placement, r.Host) || b.RecoveryIsBlocked(p)
	}
	placements := b.PlacementsInForce(r.Host, r.Space)
	switch {
	case !t.InCore(r.Host), mayBeReleased(b, r, end.At), mayExceedAllowance(b, r):
		return truth.Forever
	case !b.CanAskQuorum(r.Host, r.Space, canKeep), slices.ContainsFunc(placements, isOutOfReach):
		return truth.Forever
	}
	allowed := t.Liveness() + transferTime(b, r)
	if len(placements) == 0 { // the author asks its neighbours in turn
		unable := slices.DeleteFunc(t.HostsOf(r.Space), canKeep)
		allowed += time.Duration(len(unable)) * maxOfferDelay
	}
	if t.Disturbed(0, r.RepliedAt+allowed) {
		allowed += maxOfferDelay
	}
	return t.CoreClock().Uninterrupted(r.RepliedAt, allowed)
}

// mayExceedAllowance reports whether a keeper may have as much content of a write's user as it keeps for one. The write's own
// host does not count what is from another device, or from a disk that it has lost.
func mayExceedAllowance(b *model.History, r *model.Request) bool {
	const leastWeight = 16 << 10
	total := 0
	for _, other := range b.Requests {
		if other.ContentBytes > 0 && other.Signed != nil && other.Identity == r.Identity && other.Space == r.Space {
			total += max(other.ContentBytes, leastWeight)
		}
	}
	return total > truth.LimitOf(b.Truth.Limits, truth.UserContent)
}

// transferTime returns how long it may take to fetch a write's content, and all other content that its host was offering.
func transferTime(b *model.History, r *model.Request) time.Duration {
	windows := 0
	for _, other := range b.Requests {
		isPending := other.DurableAt == 0 || other.DurableAt >= r.At
		if other.Host == r.Host && other.ContentBytes > 0 && isPending {
			windows += 1 + other.ContentBytes/windowBytes
		}
	}
	return time.Duration(windows) * b.Truth.Promise(1)
}

// mayBeReleased reports whether a write may be invalidated or erased, or somebody has deleted what it created or what it put that into.
// No keeper takes its content then.
func mayBeReleased(b *model.History, r *model.Request, now time.Duration) bool {
	o := b.Ops[r.Op]
	if o == nil || b.HasEffect(o, r.Host, now) != model.Yes || hasLostKey(b, r, o) {
		return true
	}
	var needed []decode.ElementID
	for _, c := range o.Changes() {
		needed = append(needed, c.Element, c.To)
	}
	deletesNeeded := func(c model.Change) bool { return c.Code == model.DeleteElement && slices.Contains(needed, c.Element) }
	return slices.ContainsFunc(b.SpaceByID[r.Space].Ops, func(x *model.Operation) bool {
		return slices.ContainsFunc(x.Changes(), deletesNeeded)
	})
}

// hasLostKey reports whether the key of a write's content, which is its last payload, is erased or about to be at its host.
func hasLostKey(b *model.History, r *model.Request, o *model.Operation) bool {
	if len(o.Payloads) == 0 {
		return false
	}
	applied := b.AppliedBy(r.Host, r.Space).OpSet()
	if applied == nil {
		return false
	}
	erasures, key := applied.Erasures(), model.ElementOf(o, len(o.Payloads)-1)
	return erasures.Erased[key] != nil || erasures.Promised[key]
}
