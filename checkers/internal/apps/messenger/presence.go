package messenger

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ghostTime is how long after its crash a participant may still be listed: the lease, and a margin for timers.
const ghostTime = 3*time.Minute + 5*time.Second

// presenceOracle compares the participants that hosts list with the joins that clients requested, and with the crashes of
// their hosts. It knows nothing of leases.
type presenceOracle struct {
	apps.Env
	noGhosts, stays *report.Property

	joins    []*join
	byStream map[apps.ID]*join
	missing  []missingUser
}

// join is a request to join a call for which an honest host signed an operation.
type join struct {
	*model.Request
	call, stream apps.ID
	crashedAt    time.Duration // when that boot of the host ended; 0 until then
	searched     int           // the requests before this index do not end it
}

// missingUser is a view of a call that did not list the join of its own host.
type missingUser struct {
	*join
	shownAt time.Duration
	where   report.Violation
	scene   func() (*apps.Scene, string)
}

func newPresenceOracle(env apps.Env, t *report.Table) apps.Oracle {
	o := &presenceOracle{
		Env: env, byStream: map[apps.ID]*join{},
		noGhosts: t.Safety("call-no-ghosts", "A call lists no participant whose node crashed more than about three minutes ago."),
		stays:    t.Safety("call-keeps-participants", "A node lists its user in a call until the user leaves or is removed, however long that takes."),
	}
	return apps.Oracle{OnSigned: o.onSigned, OnCrash: o.onCrash, OnReply: o.onReply, Finish: o.finish}
}

func (o *presenceOracle) onSigned(_ *sim.Event, r *model.Request, signed *model.Operation) {
	if r.Kind == "join_call" {
		j := &join{Request: r, call: apps.As[apps.Values](r.Body).Element("call"), stream: model.ElementOf(signed, 0)}
		o.joins = append(o.joins, j)
		o.byStream[j.stream] = j
	}
}

func (o *presenceOracle) onCrash(h sim.HostID, at time.Duration) {
	for _, j := range o.joins {
		if j.Host == h && j.crashedAt == 0 {
			j.crashedAt = at
		}
	}
}

func (o *presenceOracle) onReply(e *sim.Event, r *model.Request, reply *step.Reply) {
	if reply.Status != step.Shown || r.Kind != "view_call" && r.Kind != "view_room" {
		return
	}
	got, where := apps.As[apps.Values](reply.Body), apps.OnRequest(e.Key.At, r).Space(r.Space)
	for _, call := range append(got.Maps("calls"), got) {
		o.checkListed(call, e.Host, e.Life, e.Key.At, where)
		o.checkOwnJoin(call, e, where)
	}
}

// checkListed checks the participants of a call, as a host showed it.
func (o *presenceOracle) checkListed(call apps.Values, h sim.HostID, life uint32, at time.Duration, where report.Violation) {
	for _, p := range call.Maps("participants") {
		j := o.byStream[p.Element("stream")]
		if j == nil {
			o.noGhosts.Skip("a Byzantine host joined")
			continue
		}
		switch {
		case !apps.Promised(o.History.Truth.Host(h), life), !apps.Promised(o.History.Truth.Host(j.Host), j.Life):
			o.noGhosts.Skip(apps.SkipNotPromised)
		case j.isGhost(at) && o.History.Truth.HasClockFaults():
			o.noGhosts.Skip("wrong clocks")
		default:
			o.noGhosts.Check()
			if j.isGhost(at) {
				o.noGhosts.Fail(where.Known(o.defectOfGhost(j, h, life)), "host %d listed the user of host %d in call %.6x, %v after that host had crashed",
					h, j.Host, j.call, at-j.crashedAt)
			}
		}
	}
}

func (j *join) isGhost(at time.Duration) bool { return j.crashedAt != 0 && at-j.crashedAt > ghostTime }

// checkOwnJoin looks for the host's last join in a call that it showed. If that is not listed, finish asks why.
func (o *presenceOracle) checkOwnJoin(call apps.Values, e *sim.Event, where report.Violation) {
	for _, j := range slices.Backward(o.joins) {
		if j.Host != e.Host || j.Life != e.Life || j.call != call.Element("call") {
			continue
		}
		if slices.ContainsFunc(call.Maps("participants"), func(p apps.Values) bool { return p.Element("stream") == j.stream }) {
			o.stays.Check()
		} else if !j.endedBy(o.History.Requests) {
			o.missing = append(o.missing, missingUser{j, e.Key.At, where, o.CaptureScene(e, j.Space)})
		}
		return
	}
}

// endedBy reports whether one of all requests so far ends a join's presence on its own host.
func (j *join) endedBy(requests []*model.Request) bool {
	j.searched = max(j.searched, j.Index)
	for j.searched < len(requests) && !j.endsWith(requests[j.searched]) {
		j.searched++
	}
	return j.searched < len(requests)
}

// endsWith reports whether a later request ends a join's presence on its own host.
func (j *join) endsWith(r *model.Request) bool {
	if r.Host != j.Host {
		return false
	}
	leaves := r.Kind == "leave_call" && apps.As[apps.Values](r.Body).Element("call") == j.call
	return leaves || r.Kind == "sign_in" && r.Index > j.Index
}

func (o *presenceOracle) finish(_ *apps.Facts, end sim.End) {
	for i, m := range o.missing {
		if i+1 == len(o.missing) || i%(len(o.missing)/maxMissing+1) == 0 {
			o.checkMissing(m)
		} else {
			o.stays.Skip(apps.SkipSampled)
		}
	}
	for _, j := range o.joins {
		if j.isGhost(end.At) {
			o.checkFinalViews(j, end)
		}
	}
}

// maxMissing bounds the cases of missingUser that are checked; each needs a state of its own.
const maxMissing = 4

// checkMissing checks that a user who was not listed had been removed, or had no place.
func (o *presenceOracle) checkMissing(m missingUser) {
	const promptWrites = truth.Everything &^ (truth.Up | truth.Power | truth.Contact)
	space := o.History.SpaceByID[m.Space]
	if !o.History.Truth.AllWork(promptWrites, truth.Forever) || space.MayLoseRights(m.Identity) {
		o.stays.Skip("the host may have been unable to write")
		return
	}
	s, skip := m.scene()
	if skip != "" {
		o.stays.Skip(skip)
		return
	}
	streams := joined(s, m.call)
	if slices.Contains(streams, m.stream) && removedSince(s, placeOf(s, m.call), m.stream) {
		o.stays.Skip("the user was removed from the room after joining")
		return
	}
	if o.mayHaveLapsedInTrash(placeOf(s, m.call), m) {
		o.stays.Skip("the room was deleted after joining")
		return
	}
	o.stays.Check()
	if s.Role >= model.RoleMember && len(streams) <= maxParticipants && slices.Contains(streams, m.stream) {
		o.stays.Fail(m.where.Ops(m.Op), "host %d did not list its own user in call %.6x, which the user had joined and not left", m.Host, m.call)
	}
}

// mayHaveLapsedInTrash reports whether a room was deleted so long before a view that a lease may have run out. Nothing is renewed
// in a deleted room, so the user may be missing from the call after its restoration, until the next renewal.
func (o *presenceOracle) mayHaveLapsedInTrash(room apps.ID, m missingUser) bool {
	const leastLeaseLeft = 2 * time.Minute
	return slices.ContainsFunc(o.History.Requests, func(r *model.Request) bool {
		isDeletion := r.Kind == "delete_room" || r.Kind == "graph_delete"
		if !isDeletion || r.Signed == nil || max(r.At, m.At)+leastLeaseLeft > m.shownAt || o.hadTimeToRenew(m, r.At) {
			return false
		}
		fields := apps.As[apps.Values](r.Body)
		return fields.Element("room") == room || fields.Element("element") == room
	})
}

// hadTimeToRenew reports whether a host had shown the call, and so had its room, after some time and a renewal before a view.
func (o *presenceOracle) hadTimeToRenew(m missingUser, after time.Duration) bool {
	const renewalTime = time.Minute + 10*time.Second
	return slices.ContainsFunc(o.missing, func(earlier missingUser) bool {
		return earlier.join == m.join && earlier.shownAt > after && earlier.shownAt+renewalTime < m.shownAt
	})
}

// removedSince reports whether a stream's user was out of the room at some later change of its members. Its node could then
// renew nothing, so the user may be missing from the call after a new admission.
func removedSince(s *apps.Scene, room, stream apps.ID) bool {
	return slices.ContainsFunc(membershipsOf(s, room), func(change apps.ID) bool {
		return precedes(s, stream, change) && !slices.Contains(membersBefore(s, room, change), s.Creator(stream))
	})
}

// checkFinalViews checks what each host would show at the end, to the user of a join, of its call.
func (o *presenceOracle) checkFinalViews(j *join, end sim.End) {
	body := apps.EncodeView(apps.Object{"do": "view_call", "space": j.Space[:], "call": j.call[:]})
	query := fmt.Sprintf("%s %x%x%x", step.InspectViewAs, j.Space[:], j.Identity[:], []byte(body))
	for h := sim.HostID(1); int(h) <= end.View.Hosts(); h++ {
		if !o.History.Truth.Host(h).Honest {
			continue
		}
		answer := end.View.Inspect(h, query)
		if len(answer) > 2 && step.Status(answer[1]) == step.Shown {
			o.checkListed(apps.As[apps.Values](answer[2:]), h, end.View.Life(h), end.At, report.At(end.At, h).Space(j.Space))
		}
	}
}
