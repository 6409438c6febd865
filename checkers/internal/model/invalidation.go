package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// AnyHost asks a query about all hosts at once.
const AnyHost sim.HostID = 0

// spaceInvalidations bounds what any host can have invalidated in one space.
type spaceInvalidations struct {
	ops       int                  // how many operations it is derived from
	rooms     *Rooms               // see roomsAtEnd
	all       *AuthzResult         // for all operations of the space
	signed    []time.Duration      // when honest hosts signed revocations and ends of grants, ascending
	overQuota container.Bitset     // see mayExceedQuota
	byCount   map[int]*AuthzResult // the strictest result while only that many of those existed
}

// IsValid answers whether an operation counts at a host that has applied it, at a time. It is Yes if no revocation, ended grant,
// quota, fork or room can have invalidated it at any host by then, and for nil. Otherwise only a checkpoint that the host's views
// must reflect decides. Ask at the end of a run, when Byzantine operations are known too.
func (b *History) IsValid(o *Operation, h sim.HostID, at time.Duration) Answer {
	if o == nil || !o.mayLackRights(at) && !o.MayBeRefusedByRoom(at) {
		return Yes
	}
	return b.finalVerdict(o, h, at-ViewRefreshDelay, at)
}

// HasEffect is IsValid, but doubts a valid operation if one whose elements it refers to may be invalidated.
func (b *History) HasEffect(o *Operation, h sim.HostID, at time.Duration) Answer {
	own := b.IsValid(o, h, at)
	isInDoubt := func(x *Operation) bool { return b.IsValid(x, h, at) != Yes }
	if o != nil && own == Yes && slices.ContainsFunc(o.Referenced, isInDoubt) {
		return Unknown
	}
	return own
}

// MayExceedQuota reports whether a quota may have invalidated the write of a request, or one whose elements it refers to, at some
// host. Two devices of one user can each stay within the quota, and exceed it together.
func (b *History) MayExceedQuota(h sim.HostID, request uint64) bool {
	r := b.RequestByID[RequestID{h, request}]
	if r == nil || r.Signed == nil || !r.Signed.Stored() || r.Signed.Space.Quota == 0 {
		return false
	}
	isOver := func(o *Operation) bool { return o.Stored() && o.Space.invalidations().overQuota.Has(o.Index) }
	return isOver(r.Signed) || slices.ContainsFunc(r.Signed.Referenced, isOver)
}

// KeepsRights reports whether no change of rights can affect what a host writes and reads in a space: its users may write there
// throughout, and all its operations are always valid.
func (b *History) KeepsRights(h sim.HostID, space decode.Key) bool {
	s := b.SpaceByID[space]
	if s == nil {
		return false
	}
	mayLackRight := func(x Session) bool { return s.MayWrite(x.Identity, truth.Forever) != Yes }
	mayBeInvalid := func(o *Operation) bool { return o.Host == h && !o.IsAlwaysValid() }
	return !slices.ContainsFunc(b.Sessions(h), mayLackRight) && !slices.ContainsFunc(s.StoredOps(), mayBeInvalid)
}

// IsAlwaysValid reports whether IsValid is Yes for all hosts and times.
func (o *Operation) IsAlwaysValid() bool {
	return !o.mayLackRights(truth.Forever) && !o.MayBeRefusedByRoom(truth.Forever)
}

// StaysValid reports whether an operation is certainly valid at a host from a time on.
func (b *History) StaysValid(o *Operation, h sim.HostID, from time.Duration) bool {
	return o.IsAlwaysValid() || b.finalVerdict(o, h, from-1, from) == Yes
}

// finalVerdict answers whether an operation is valid by a checkpoint that a host had throughout an interval.
func (b *History) finalVerdict(o *Operation, h sim.HostID, from, to time.Duration) Answer {
	switch {
	case o.Index < 0 || !b.isFinalAt(o, h, from, to):
		return Unknown
	case o.endsVoid():
		return No
	}
	return Yes
}

// endsVoid reports whether an operation is invalidated for a reader of all operations.
func (o *Operation) endsVoid() bool {
	return !o.Stored() || o.Space.invalidations().all.VoidOrBeyondPolicy(o) || o.Space.roomsAtEnd().Refuses(o)
}

// mayLackRights reports whether the rights in its space may have invalidated an operation at some host by a time.
func (o *Operation) mayLackRights(by time.Duration) bool {
	switch {
	case !o.Stored():
		return true
	case !o.Space.MayHaveVoidOps() && len(o.Space.ForkedSeqs) == 0:
		return false
	}
	s := o.Space.invalidations()
	known, _ := slices.BinarySearch(s.signed, min(by, truth.Forever-1)+1)
	// The result for the whole run comes first, because it clears most operations and all times share it.
	return s.strictest(len(s.signed)).VoidOrBeyondPolicy(o) && s.strictest(known).VoidOrBeyondPolicy(o)
}

// InEffectSince returns since when an honest host has had a certificate that makes an operation, and those whose elements it
// refers to, valid for good. It returns Forever if none has.
func (o *Operation) InEffectSince() time.Duration {
	since := truth.Forever
	if o.endsVoid() || slices.ContainsFunc(o.Referenced, (*Operation).endsVoid) || o.Space.checkpointsBranch() {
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

func (s *Space) invalidations() *spaceInvalidations {
	if v := s.invalidated; v != nil && v.ops == len(s.Ops) {
		return v
	}
	var members container.Bitset
	for _, o := range s.StoredOps() {
		members.Add(o.Index)
	}
	v := &spaceInvalidations{ops: len(s.Ops), all: s.AuthorizeSet(members), byCount: map[int]*AuthzResult{}}
	v.overQuota = v.all.mayExceedQuota()
	for _, r := range s.RightsOps {
		if r.takesRightsAtKnownTime() {
			v.signed = append(v.signed, r.Op.At)
		}
	}
	slices.Sort(v.signed)
	s.invalidated = v
	return v
}

// strictest returns the strictest result without the honest revocations and ends of grants after the first n. Forks and
// Byzantine operations count from the start, because it is not known when they were signed.
func (s *spaceInvalidations) strictest(n int) *AuthzResult {
	if s.byCount[n] == nil {
		subset := AuthzResult{space: s.all.space, forks: s.all.forks, OverQuota: s.overQuota}
		for _, r := range s.all.space.RightsOps {
			if !r.takesRightsAtKnownTime() || n > 0 && r.Op.Stored() && r.Op.At <= s.signed[n-1] {
				subset.RightsOps.Add(r.Number)
			}
		}
		s.byCount[n] = subset.Strictest()
	}
	return s.byCount[n]
}

// takesRightsAtKnownTime reports whether an honest host signed the operation to revoke a role or to end grants.
func (r *RightsOp) takesRightsAtKnownTime() bool { return r.Op.Honest && (r.Revoke || r.EndsGrants()) }
