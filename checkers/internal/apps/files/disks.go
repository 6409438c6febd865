package files

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// quota returns the total up to which no host may decline content for a limit.
func (o *oracle) quota() int {
	const keptByPeer = 64 << 20
	return min(keptByPeer, truth.LimitOf(o.History.Truth.Limits, truth.UserContent))
}

// ending is the state of a run's content at its end.
type ending struct {
	*oracle
	facts          *apps.Facts
	end            sim.End
	stored, cached map[copyOf]int     // bytes on the disks
	total          int                // bytes of all content, as the quotas count them
	held           []container.Bitset // by space; see heldIn
}

type copyOf struct {
	op   decode.Key
	host sim.HostID
}

func (o *oracle) newEnding(f *apps.Facts, end sim.End) *ending {
	e := &ending{oracle: o, facts: f, end: end, stored: map[copyOf]int{}, cached: map[copyOf]int{}}
	for _, u := range o.uploads {
		e.total += max(u.size, 16<<10)
	}
	return e
}

// checkStorage checks what must hold of all content at the end.
func (e *ending) checkStorage() {
	o, end := e.oracle, e.end
	for i := range o.History.Truth.Hosts {
		h := sim.HostID(i + 1)
		for _, r := range end.View.Disk(h) {
			key, isCache := strings.CutPrefix(r.Key, "cache/")
			op, isBlock, ok := decode.ContentKey(key)
			if ok && isCache {
				e.cached[copyOf{op, h}] += len(r.Value)
			} else if isBlock {
				e.stored[copyOf{op, h}] += len(r.Value)
			}
		}
	}
	for _, r := range o.awaiting {
		e.checkBecameDurable(r, 8<<20, false)
	}
	for _, u := range o.uploads {
		e.checkErased(u)
		switch {
		case !o.persistent(u.Request):
			o.becomesDurable.Skip(apps.SkipNotPromised)
		case e.mayGoWithWhole(u, end.At):
			o.copies.Skip("it may have been erased with its channel")
		case e.isGone(u, end.At, end.At):
			e.checkRetained(u)
			e.checkReleased(u)
		case u.durableAt > 0:
			e.checkBecameDurable(u.Request, u.size, true)
			e.checkCopies(u)
		case u.Kind != "ingest_file":
			e.checkBecameDurable(u.Request, u.size, false)
		}
	}
}

// keeps reports whether a host must take the content that it is offered.
func (e *ending) keeps(h sim.HostID) bool {
	t := e.History.Truth
	canStore := e.hasStore(h) && t.Works(h, truth.DiskSpace|truth.IntactRecords, 0, e.end.At) && e.total <= e.quota()
	return t.ServesNow(h, e.end.View) && canStore
}

func (e *ending) checkBecameDurable(r *model.Request, size int, reported bool) {
	p, t := e.becomesDurable, e.History.Truth
	span := t.Liveness() + max(e.transferTime(size), e.uploadTime(r.Host, r.At))
	switch {
	case reported:
		p.Check()
	case r.HostDown:
		p.Skip("host down")
	case !t.InCore(r.Host):
		p.Skip(truth.SkipOutsideCore)
	case e.History.CoreLacksQuorum(r.Host, r.Space):
		p.Skip(truth.SkipNoCoreQuorum)
	case e.end.Cut != "" || e.History.Truth.CoreClock().Uninterrupted(r.At, span) > e.end.At:
		p.Skip("not due by the end")
	case !e.hasKeepers(r):
		p.Skip("too few hosts that keep content")
	default:
		p.Check()
		p.Fail(apps.OnRequest(e.end.At, r).Known(e.defectOfDurability(r)),
			"host %d never reported request %d (%s) as durable, which was made at %v", r.Host, r.ID, r.Kind, r.At)
	}
}

// hasKeepers reports whether a request's host is sure to find enough hosts that keep its content.
func (e *ending) hasKeepers(r *model.Request) bool {
	t := e.History.Truth
	placements := e.History.PlacementsInForce(r.Host, r.Space)
	if len(placements) > 0 {
		return model.QuorumsMet(placements, e.keeps)
	}
	able, others := 0, 0
	for i := range t.Hosts {
		h := sim.HostID(i + 1)
		switch {
		case h == r.Host || !slices.Contains(t.Hosts[i].Spaces, [32]byte(r.Space)):
		case e.keeps(h):
			able++
		default:
			others++
		}
	}
	return t.Links == nil && neighboursSuffice(able, others, t.Views.Active, t.Receipts)
}

// neighboursSuffice reports whether every settled active view has enough hosts that are able to keep content. It may have all
// the others, and its last slot may stay free unless it has room for everybody.
func neighboursSuffice(able, others, slots, receipts int) bool {
	if able+others > slots {
		slots--
	}
	return able >= receipts && others <= slots-receipts
}

// checkCopies checks where durable content is.
func (e *ending) checkCopies(u *upload) {
	p, t := e.copies, e.History.Truth
	has := func(h sim.HostID) bool { return e.stored[copyOf{u.op.ID, h}] >= u.size }
	unrepaired := e.mayLack(u, e.end.At)
	mayLack := func(h sim.HostID) bool { return !t.Host(h).Honest || unrepaired(h) }
	where := report.At(e.end.At, u.Host).Ops(u.op.ID)
	p.Check()
	missedRestoration := e.mayBeGone(u, e.end.At, e.end.At) && !e.keeps(u.Host)
	if !has(u.Host) && !mayLack(u.Host) && !missedRestoration {
		p.Fail(where, "host %d no longer has the content of its request %d (%s) on its disk", u.Host, u.ID, u.Kind)
	}
	keepers, w := e.keepersOf(u)
	copies := container.CountFunc(keepers, func(h sim.HostID) bool { return h != u.Host && (has(h) || mayLack(h)) })
	if copies < w {
		p.Fail(where.Want("%d", w).Got("%d", copies), "too few hosts have the durable content of request %d (%s) of host %d", u.ID, u.Kind, u.Host)
	}
	span := t.Liveness() + e.transferTime(u.size)
	source := slices.ContainsFunc(keepers, func(h sim.HostID) bool { return has(h) && e.keeps(h) })
	if !e.onBeacons(u) || !source {
		return
	}
	start := max(t.Calm, u.durableAt) // before that, the content may still be crossing its author's uplink
	if e.end.Cut != "" || start+span > e.end.At+e.transferTime(0) {
		p.Skip("not due by the end")
		return
	}
	for _, h := range keepers {
		placed := slices.ContainsFunc(e.History.PlacementsInForce(h, u.Space), func(x *model.PlacementProposal) bool { return slices.Contains(x.Beacons, h) })
		if placed && !t.InCore(h) {
			p.Skip(truth.SkipOutsideCore)
		}
		if placed && e.keeps(h) && !has(h) {
			p.Fail(report.At(e.end.At, h).Ops(u.op.ID), "beacon %d lacks the durable content of request %d (%s) of host %d", h, u.ID, u.Kind, u.Host)
		}
	}
}

// checkReleased checks that deleted content has left the disks of the hosts that can know of the deletion.
func (e *ending) checkReleased(u *upload) {
	p, t := e.released, e.History.Truth
	var deletion *model.Operation
	restored := false
	for _, d := range e.deletionsOf(u) {
		switch {
		case deletion != nil || !d.Honest || !d.Admitted || e.mayEndWithoutEffect(d):
		case e.mayBeRestored(u, d):
			restored = true
		default:
			deletion = d
		}
	}
	switch {
	case deletion == nil && restored:
		p.Skip("the deletion may have been restored")
		return
	case deletion == nil || e.mayEndWithoutEffect(u.op):
		p.Skip(apps.SkipMaybeVoid)
		return
	}
	start, length := e.retentionOf(u, deletion)
	span := t.Liveness() + length
	switch {
	case !t.InCore(deletion.Host):
		p.Skip(truth.SkipNotInCore)
		return
	case e.isLost(deletion) || e.isLost(u.op): // acknowledged-writes decides whether that is allowed
		p.Skip("no honest host has the deletion or the file's operation")
		return
	case start == truth.Forever: // not due: file-retained demands the opposite, as in file-without-checkpoints.yaml
		p.Skip("the deletion may still be in the trash")
		return
	case e.end.Cut != "" || t.HasClockFaults() || e.History.Truth.CoreClock().Uninterrupted(start, span) > e.end.At:
		p.Skip("not due by the end")
		return
	}
	for i := range t.Hosts {
		h := sim.HostID(i + 1)
		left := e.stored[copyOf{u.op.ID, h}] + e.cached[copyOf{u.op.ID, h}]
		if !t.Hosts[i].Honest || !e.hasStore(h) || !e.end.View.Up(h) || !slices.Contains(t.Hosts[i].Spaces, [32]byte(u.Space)) {
			continue
		}
		if !t.InCore(h) {
			p.Skip(truth.SkipOutsideCore)
			continue
		}
		if u.op.Sealed != nil && !e.isTold(h, u, deletion) {
			p.Skip("the host may be unable to read the deletion")
			continue
		}
		p.Check()
		if left > 0 {
			p.Fail(report.At(e.end.At, h).Ops(u.op.ID, deletion.ID).Want("0 bytes").Got("%d", left).Known(e.defectOfRelease(h, u, deletion)),
				"host %d still has the content of request %d (%s) of host %d, which was deleted at %v", h, u.ID, u.Kind, u.Host, deletion.At)
		}
	}
}

// heldIn returns the operations of a space that some honest host has at the end.
func (e *ending) heldIn(space *model.Space) container.Bitset {
	if e.held == nil {
		e.held = e.History.HonestUnion(e.History.TakeSnapshot(e.end.At, e.end.View, true))
	}
	return e.held[space.Number]
}

// isLost reports whether no honest host has an operation at the end.
func (e *ending) isLost(o *model.Operation) bool {
	return o.Index < 0 || !e.heldIn(o.Space).Has(o.Index)
}

// staysToTell reports whether the user who deleted or restored content is still there to send its notice.
func (e *ending) staysToTell(u *upload, o *model.Operation) bool {
	return e.hasStore(o.Host) && e.end.View.Up(o.Host) && e.History.SignedIn(o.Host) == o.Author && !u.op.Space.MayBeRevoked(o.Author, e.end.At)
}

// isByHeir reports whether a user could delete a file's room only by having inherited it. A keeper can check that only if it can
// read the deletion.
func (e *ending) isByHeir(u *upload, deletion *model.Operation) bool {
	room := e.History.Ops[apps.CreatorOf(u.elements[len(u.elements)-1][:])]
	if u.Kind != "offer_file" || room == nil || deletion.User == room.User || deletion.User == u.op.User {
		return false
	}
	return u.op.Space.AuthorizeSet(e.heldIn(u.op.Space)).AuthorRole(deletion) < model.RoleAdmin
}

// isTold reports whether a host must learn of the deletion of content even if it cannot read that: the user who deleted it
// is still there to tell it, and it keeps the content for others.
func (e *ending) isTold(h sim.HostID, u *upload, deletion *model.Operation) bool {
	t, by := e.History.Truth, deletion.Host
	if !e.staysToTell(u, deletion) || deletion.Sealed != nil && e.isByHeir(u, deletion) {
		return false
	}
	if h == by || t.Host(h).Beacon {
		return true
	}
	user := slices.ContainsFunc(u.holders, func(x holder) bool { return x.Host == h }) || e.cached[copyOf{u.op.ID, h}] > 0
	return !user && !t.Disturbed(0, e.end.At)
}
