package files

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// longestFetch is how long a fetch may run once faults have ended, apart from the time that its bytes take.
const longestFetch = 30 * time.Second

// transferTime bounds the time that some bytes take between two hosts: at least 64 KiB pass in each round trip, or second.
func (o *oracle) transferTime(size int) time.Duration {
	return time.Duration(1+size>>16) * max(2*o.History.Truth.Net.Latency, time.Second)
}

// uploadTime returns how long a host's uplink takes for one copy of its content that was not durable at a time. Later content counts
// too, since no order is promised.
func (o *oracle) uploadTime(h sim.HostID, from time.Duration) time.Duration {
	bytes := 0
	for _, u := range o.uploads {
		if u.Host == h && (u.durableAt == 0 || u.durableAt > from) {
			bytes += u.size
		}
	}
	up, _ := model.TimesOnLink(o.History.Truth.Truth, h, bytes)
	return up
}

// checkIntegrity compares fetched data with what its author's client gave or, for a Byzantine author and for an image, with
// the hash that names it.
func (o *oracle) checkIntegrity(x *fetch) {
	op := o.History.Ops[apps.CreatorOf(x.element[:])]
	if op == nil {
		o.intact.Skip(apps.SkipUnknownOps)
		return
	}
	var same bool
	given := o.History.RequestOf(op)
	switch {
	case x.Kind == "fetch_image":
		same = bytes.Equal(hashIn(apps.As[apps.Values](x.Body).Text("src")), x.sum[:])
	case op.Honest && given != nil:
		same = sha256.Sum256(dataOf(given)) == x.sum
	default:
		same = slices.ContainsFunc(op.Changes(), func(c model.Change) bool {
			return c.Element == x.element && c.Name == "hash" && bytes.Equal(apps.As[[]byte](c.Value), x.sum[:])
		})
	}
	o.intact.Check()
	if !same {
		o.intact.Fail(apps.OnRequest(x.endedAt, x.Request).Ops(op.ID),
			"host %d gave request %d (%s) other bytes than were given for %.6x", x.Host, x.ID, x.Kind, x.element)
	}
}

// checkOutcome checks that a fetch ended, and failed only if nobody had to serve it.
func (e *ending) checkOutcome(x *fetch) {
	o, end := e.oracle, e.end
	u, excuse := o.byOp[apps.CreatorOf(x.element[:])], ""
	switch {
	case u == nil:
		excuse = "no honest client was told that the content is stored"
	case x.endedAt == 0:
		o.checkUnfinished(x, u, end)
		return
	case x.Kind == "fetch_image" && !slices.Contains(u.images, apps.As[apps.Values](x.Body).Text("src")):
		excuse = "no such image"
	case u.Kind == "add_image" && !x.done && o.mayFetchAnother(x, u):
		excuse = "the host may have taken the image from another operation"
	case !x.done && e.isGone(u, x.At, x.endedAt):
		excuse = "deleted meanwhile"
	case strings.Contains(x.why, "withdrawn") && o.mayLoseAccess(x.Request, u, x.endedAt):
		excuse = "the user's access may have ended"
	}
	if excuse != "" {
		o.served.Skip(excuse)
		return
	}
	where := apps.OnRequest(x.endedAt, x.Request).Ops(u.op.ID).Want("done").Got("failed: %s", x.why)
	i := slices.IndexFunc(u.holders, func(h holder) bool { return o.serves(h, u, x) })
	switch {
	case x.done:
		o.served.Check()
	case i < 0:
		o.served.Skip("no known holder was reachable")
	default:
		o.served.Check()
		o.served.Fail(where, "host %d gave up request %d (%s) after %v, although host %d has held the content since %v and was reachable",
			x.Host, x.ID, x.Kind, x.endedAt-x.At, u.holders[i].Host, u.holders[i].since)
	}
	e.checkKept(where, x, u)
}

// mayFetchAnother reports whether the host of a fetch may have looked for an added image elsewhere: in another addition of it, or
// among the document's imported images while it lacked the addition.
func (o *oracle) mayFetchAnother(x *fetch, u *upload) bool {
	imported := o.byOp[apps.CreatorOf(u.elements[1][:])] != nil
	return imported || len(o.additionsOf(x.Request)) > 1
}

// checkLimit checks a fetch that was denied for a limit against the fetches that its host has begun and not ended.
func (o *oracle) checkLimit(at time.Duration, r *model.Request) {
	maxPieces, maxRequests := o.History.Truth.Limit(r.Host, r.Life, truth.FetchedFiles), o.History.Truth.Limit(r.Host, r.Life, truth.FetchRequests)
	others, requests := map[apps.ID]bool{}, 0
	for _, x := range o.fetches {
		if x.Host == r.Host && x.Life == r.Life && x.endedAt == 0 {
			others[x.element] = true
			requests++
		}
	}
	delete(others, o.fetchedBy(r))
	o.served.Check()
	if len(others) < maxPieces && requests < maxRequests {
		o.served.Fail(apps.OnRequest(at, r), "host %d denied request %d (%s) for a limit, although it was fetching only %d other files for %d requests",
			r.Host, r.ID, r.Kind, len(others), requests)
	}
}

func (o *oracle) checkUnfinished(x *fetch, u *upload, end sim.End) {
	_, onDownlink := model.TimesOnLink(o.History.Truth.Truth, x.Host, u.size)
	switch {
	case x.HostDown:
		o.served.Skip("host down")
	case end.At < max(x.At, o.History.Truth.Calm)+longestFetch+max(o.transferTime(u.size), onDownlink):
		o.served.Skip("not due by the end")
	default:
		o.served.Check()
		o.served.Fail(apps.OnRequest(end.At, x.Request), "host %d never ended request %d (%s), made at %v", x.Host, x.ID, x.Kind, x.At)
	}
}

// mayLoseAccess reports whether the user who fetched or kept some content may have lost access to it at that host by a time.
func (o *oracle) mayLoseAccess(r *model.Request, u *upload, by time.Duration) bool {
	space := o.History.SpaceByID[u.Space]
	isOtherUser := func(s model.Session) bool { return s.From <= by && s.Identity != r.Identity }
	switch {
	case o.History.HasByzantine, slices.ContainsFunc(o.History.Sessions(r.Host), isOtherUser):
		return true
	case space.MayBeRevoked(r.Identity, by):
		return true
	case u.Kind == "offer_file" || u.op.Private():
		return o.roomsMayChange(space, by)
	}
	return space.MayHaveVoidOps() && space.MayWrite(r.Identity, by) != model.Yes
}

// roomsMayChange reports whether a room of a space may have lost a member or a device by a time. Another user's removal counts,
// since that may invalidate an addition.
func (o *oracle) roomsMayChange(space *model.Space, by time.Duration) bool {
	removes := func(r *model.Request) bool {
		return r.Space == space.ID && r.At <= by && (r.Kind == "remove_room_member" || r.Kind == "remove_device")
	}
	return space.MayHaveVoidOps() || slices.ContainsFunc(o.History.Requests, removes)
}

// reachable reports whether a host was honest, up and within reach of a fetch's host for as long as that ran.
func (o *oracle) reachable(h sim.HostID, x *fetch) bool {
	const allowed = 8 * time.Second // a fetch asks every holder within 2 s, and fails after 10 s without progress
	t := o.History.Truth
	if h == x.Host {
		return true
	}
	if len(t.Signals.Services) > 0 && (truth.LacksRelay(&t.Signals) || t.Disturbed(x.At-t.Settle(), x.endedAt)) {
		return false
	}
	return t.Reachable(h, x.Host, x.At, x.endedAt) && t.UndisturbedSince(h, x.Host, x.At, x.endedAt) == x.At &&
		t.RoundFits(h, x.Host, 1, t.Node.Round-allowed)
}

// hasStore reports whether every release that a host may run has a content store.
func (o *oracle) hasStore(h sim.HostID) bool {
	return truth.AlwaysSpeaks(o.History.Truth.Host(h), model.ContentSchema)
}

// serves reports whether a holder had to serve a fetch.
func (o *oracle) serves(h holder, u *upload, x *fetch) bool {
	sameBoot := !h.HostDown || h.HostDownAt > x.endedAt
	onDisk := o.persistent(h.Request) && o.hasStore(h.Host) && !o.History.MayHaveLostDisk(h.Host, h.At)
	if h.since > x.At || !sameBoot && !onDisk || !o.reachable(h.Host, x) {
		return false
	}
	isAuthor, byStores := h.Request == u.Request, o.persistent(u.Request) && o.persistent(h.Request) && o.persistent(x.Request)
	if isAuthor && byStores {
		return true
	}
	// Otherwise both ends must know of each other's devices, and the holder's user must be signed in.
	known := x.At - o.History.Truth.Spread()
	keepAccess := !o.mayLoseAccess(h.Request, u, x.endedAt) && !o.mayLoseAccess(x.Request, u, x.endedAt)
	return h.since <= known && !o.History.Truth.Disturbed(known, x.At) && keepAccess &&
		(byStores || o.History.SessionAt(h.Host, x.At).Identity == h.Identity && !o.hasRequest(x.Host, "register_device", known, x.At))
}

func (o *oracle) hasRequest(h sim.HostID, kind string, from, to time.Duration) bool {
	return slices.ContainsFunc(o.History.Requests, func(r *model.Request) bool { return r.Host == h && r.Kind == kind && from <= r.At && r.At <= to })
}

// checkKept checks a fetch of durable content. A client is not told which hosts keep it, so any w of them may be the ones.
func (e *ending) checkKept(where report.Violation, x *fetch, u *upload) {
	o := e.oracle
	if u.durableAt == 0 || u.durableAt > x.At {
		return
	}
	if !o.persistent(x.Request) {
		o.kept.Skip(apps.SkipNotPromised)
		return
	}
	switch {
	case x.done:
		o.kept.Check()
	case e.mayMissAllCopies(x, u):
		o.kept.Skip("too many hosts out of reach")
	default:
		o.kept.Check()
		o.kept.Fail(where, "host %d could not serve request %d (%s), although host %d reported the content as durable at %v",
			x.Host, x.ID, x.Kind, u.Host, u.durableAt)
	}
}

// mayMissAllCopies reports whether all the hosts that gave receipts for durable content may have been unable to serve a fetch.
// An honest host that never has a content store gave none.
func (e *ending) mayMissAllCopies(x *fetch, u *upload) bool {
	mayLack := e.mayLack(u, x.At)
	knowsContent := func(r truth.Release) bool { return storesContent(r.Schema) }
	mayFail := func(h sim.HostID) bool {
		switch host := e.History.Truth.Host(h); {
		case h == u.Host:
			return false
		case !host.Honest:
			return true
		case !e.hasStore(h):
			return slices.ContainsFunc(truth.ReleasesOf(host), knowsContent)
		}
		return mayLack(h) || !e.reachable(h, x)
	}
	keepers, w := e.keepersOf(u)
	return container.CountFunc(keepers, mayFail) >= w
}

// keepersOf returns the hosts from which durable content may have its receipts, and the least number of those.
func (o *oracle) keepersOf(u *upload) (hosts []sim.HostID, w int) {
	space := &o.History.Truth.Spaces[o.History.SpaceByID[u.Space].Number]
	if space.Acks == 0 {
		for i := range o.History.Truth.Hosts {
			if slices.Contains(o.History.Truth.Hosts[i].Spaces, [32]byte(u.Space)) {
				hosts = append(hosts, sim.HostID(i+1))
			}
		}
		return hosts, o.History.Truth.Receipts
	}
	hosts, w = slices.Clone(space.Beacons), space.Acks
	for _, p := range o.History.LaterPlacements(u.op.Space) {
		hosts = append(hosts, p.Beacons...)
		w = min(w, p.Acks)
	}
	slices.Sort(hosts)
	return slices.Compact(hosts), w
}
