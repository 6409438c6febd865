package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Invalidations says which operations a revocation, an ended grant, a quota or a fork may have invalidated at some
// host, and from when on. It caches what it derives, so use it only at the end of a run, when all operations are known.
type Invalidations struct {
	spaces map[*Space]*spaceInvalidations
	rooms  map[*Space]*Rooms
}

// spaceInvalidations bounds what any host can have invalidated in one space.
type spaceInvalidations struct {
	all       *AuthzResult         // for all operations of the space
	signed    []time.Duration      // when honest hosts signed revocations and ends of grants, ascending
	overQuota container.Bitset     // see mayExceedQuota
	byCount   map[int]*AuthzResult // the strictest result while only that many of those existed
}

// MayBeVoid reports whether some host may have treated an operation as invalidated at or before a time. If it returns
// false, the operation has had effect until then wherever it was applied. It returns false for nil.
func (v *Invalidations) MayBeVoid(o *Operation, by time.Duration) bool {
	return v.mayLackRights(o, by) || o != nil && v.MayBeRefusedByRoom(o, by)
}

// mayLackRights is MayBeVoid for the rights in the space alone.
func (v *Invalidations) mayLackRights(o *Operation, by time.Duration) bool {
	switch {
	case o == nil:
		return false
	case o.Index < 0: // no snapshot showed it, so its place in the causal order is unknown
		return true
	case !o.Space.MayHaveVoidOps() && len(o.Space.ForkedSeqs) == 0:
		return false
	}
	s := v.of(o.Space)
	known, _ := slices.BinarySearch(s.signed, by+1)
	// The result for the whole run comes first, because it clears most operations and all times share it.
	return s.strictest(len(s.signed)).VoidOrBeyondPolicy(o) && s.strictest(known).VoidOrBeyondPolicy(o)
}

// MayBeVoidAt is MayBeVoid for what one host shows or decides at a time. It excuses no operation that is final there.
func (v *Invalidations) MayBeVoidAt(o *Operation, h sim.HostID, at time.Duration) bool {
	if !v.MayBeVoid(o, at) {
		return false
	}
	isFinal := o.Index >= 0 && o.Space.history.IsFinalAt(o, h, at-ViewRefreshDelay, at)
	return !isFinal || v.of(o.Space).all.VoidOrBeyondPolicy(o) || v.RoomsAtEnd(o.Space).Refuses(o)
}

// MayLackEffectAt is MayLackEffect for what one host shows or decides at a time.
func (v *Invalidations) MayLackEffectAt(o *Operation, h sim.HostID, at time.Duration) bool {
	mayBeVoid := func(x *Operation) bool { return v.MayBeVoidAt(x, h, at) }
	return o != nil && (mayBeVoid(o) || slices.ContainsFunc(o.Referenced, mayBeVoid))
}

// MayLackEffect reports whether an operation, or one whose elements it refers to, may have been invalidated by a time.
func (v *Invalidations) MayLackEffect(o *Operation, by time.Duration) bool {
	mayBeVoid := func(x *Operation) bool { return v.MayBeVoid(x, by) }
	return o != nil && (mayBeVoid(o) || slices.ContainsFunc(o.Referenced, mayBeVoid))
}

// InEffectSince returns since when an honest host has had a certificate that makes an operation, and those whose elements it
// refers to, valid for good. It returns Forever if none has.
func (v *Invalidations) InEffectSince(o *Operation) time.Duration {
	isVoid := func(x *Operation) bool {
		return x.Index < 0 || v.of(x.Space).all.VoidOrBeyondPolicy(x) || v.RoomsAtEnd(x.Space).Refuses(x)
	}
	since := truth.Forever
	if isVoid(o) || slices.ContainsFunc(o.Referenced, isVoid) || o.Space.checkpointsBranch() {
		return since
	}
	for _, c := range o.Space.Checkpoints {
		for _, certificate := range c.Certificates {
			if certificate.Honest && c.Cut.Has(o.Index) {
				since = min(since, certificate.At)
			}
		}
	}
	return since
}

func (v *Invalidations) of(space *Space) *spaceInvalidations {
	if s := v.spaces[space]; s != nil {
		return s
	}
	var members container.Bitset
	for i := range space.Ops {
		members.Add(i)
	}
	s := &spaceInvalidations{all: space.AuthorizeSet(members), byCount: map[int]*AuthzResult{}}
	s.overQuota = s.all.mayExceedQuota()
	for _, r := range space.RightsOps {
		if r.takesRightsAtKnownTime() {
			s.signed = append(s.signed, r.Op.At)
		}
	}
	slices.Sort(s.signed)
	if v.spaces == nil {
		v.spaces = map[*Space]*spaceInvalidations{}
	}
	v.spaces[space] = s
	return s
}

// strictest returns the strictest result without the honest revocations and ends of grants after the first n. Forks and
// Byzantine operations count from the start, because it is not known when they were signed.
func (s *spaceInvalidations) strictest(n int) *AuthzResult {
	if s.byCount[n] == nil {
		subset := AuthzResult{space: s.all.space, forks: s.all.forks, OverQuota: s.overQuota}
		for _, r := range s.all.space.RightsOps {
			if !r.takesRightsAtKnownTime() || n > 0 && r.Op.At <= s.signed[n-1] {
				subset.RightsOps.Add(r.Number)
			}
		}
		s.byCount[n] = subset.Strictest()
	}
	return s.byCount[n]
}

// takesRightsAtKnownTime reports whether an honest host signed the operation to revoke a role or to end grants.
func (r *RightsOp) takesRightsAtKnownTime() bool { return r.Op.Honest && (r.Revoke || r.EndsGrants()) }
