package delivery

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// catchUpTracker records the summaries that honest hosts have sent (VM-6, SEC-5). A host that catches up sends its
// summary to one neighbour. If that neighbour does not answer, the host avoids it for twice the timeout, provided that
// it has another. Otherwise a peer that advertises operations and stays silent could keep them from the host.
type catchUpTracker struct {
	unanswered map[hostSpace][]sentSummary
	askedAt    map[askedPeer]time.Duration // of the last summary
	streaks    map[hostSpace]truth.Pause   // the last run of summaries without a break of three timeouts
	repeated   int                         // summaries to a neighbour that had left the previous one unanswered
}

func newCatchUpTracker() catchUpTracker {
	return catchUpTracker{
		unanswered: map[hostSpace][]sentSummary{},
		askedAt:    map[askedPeer]time.Duration{},
		streaks:    map[hostSpace]truth.Pause{},
	}
}

// hostSpace is one host's replica of a space.
type hostSpace struct {
	host  sim.HostID
	space decode.Key
}

// askedPeer is a neighbour to which a replica has sent a summary.
type askedPeer struct {
	hostSpace
	peer sim.HostID
}

// sentSummary is the last summary that a neighbour has not answered.
type sentSummary struct {
	peer sim.HostID
	at   time.Duration
}

// onResponse ends the wait for a response: any push on the reliable channel that asks for no receipt may be one. It
// reports whether the host must continue to catch up: the response came in time, and it awaits no other neighbour.
func (t *catchUpTracker) onResponse(e *sim.Event, in *step.Packet, timeout time.Duration) (mustContinue bool) {
	if len(t.unanswered) == 0 || in.Channel != step.Reliable || decode.FrameKind(in.Bytes) != decode.PushFrame {
		return false
	}
	f, space := decode.OpenFrame(in.Bytes)
	k := hostSpace{e.Host, space}
	i := slices.IndexFunc(t.unanswered[k], func(s sentSummary) bool { return s.peer == e.Key.Src })
	if wantsReceipt, _ := f.Push(); wantsReceipt || i < 0 {
		return false
	}
	inTime := e.Key.At < t.unanswered[k][i].at+2*timeout*9/10
	t.unanswered[k] = slices.Delete(t.unanswered[k], i, i+1)
	return inTime && !slices.ContainsFunc(t.unanswered[k], func(s sentSummary) bool { return e.Key.At < s.at+timeout*11/10 })
}

// mayPostponeCatchUp reports whether a host need not catch up from a peer now. It may wait for the response to a summary, avoid
// a neighbour that gave none, and ask each neighbour only once in a timeout. Its clock may be slow by a tenth.
func (d *Checker) mayPostponeCatchUp(k hostSpace, peer sim.HostID, now time.Duration) bool {
	clock := d.History.Truth.Clock(k.host, truth.MonotonicClock)
	timeout := d.History.Truth.Node.CatchUp * 11 / 10
	if at, wasAsked := d.catchUps.askedAt[askedPeer{k, peer}]; wasAsked && clock.Elapsed(at, now) < timeout {
		return true
	}
	isRecent := func(s sentSummary) bool { return clock.Elapsed(s.at, now) < 2*timeout }
	return slices.ContainsFunc(d.catchUps.unanswered[k], isRecent)
}

// forget drops the summaries of a host that has gone down.
func (t *catchUpTracker) forget(h sim.HostID) {
	maps.DeleteFunc(t.unanswered, func(k hostSpace, _ []sentSummary) bool { return k.host == h })
}

// checkCatchUpPeer checks the choice of the neighbour to which a host sends a summary. The host must await one response
// at a time, unless it has been catching up for ten timeouts, and must avoid a silent neighbour. The bounds allow
// for a clock that is off by a tenth.
func (d *Checker) checkCatchUpPeer(e *sim.Event, out *step.Send) {
	c, now, timeout := &d.conns.hosts[e.Host], e.Key.At, d.History.Truth.Node.CatchUp
	peer := d.History.Conns.Peer(e.Host, out.Conn)
	if peer == 0 || timeout == 0 {
		return
	}
	_, space := decode.OpenFrame(out.Bytes)
	k := hostSpace{e.Host, space}
	d.catchUps.askedAt[askedPeer{k, peer}] = now
	streak := d.catchUps.streaks[k]
	if now > streak.End+3*timeout {
		streak.Begin = now
	}
	streak.End = now
	d.catchUps.streaks[k] = streak

	open := d.catchUps.unanswered[k]
	if i := slices.IndexFunc(open, func(s sentSummary) bool { return s.peer != peer && now < s.at+timeout*9/10 }); i < 0 {
		d.props.singleCatchUp.Check()
	} else {
		v := report.On(e, e.Host, peer, open[i].peer).Want("a wait of %v", timeout).Got("%v", now-open[i].at)
		d.props.singleCatchUp.FailUnless(d.props.excuses.catchingUp.If(now >= streak.Begin+9*timeout), v,
			"host %d sent a summary to host %d while its summary to host %d was unanswered", e.Host, peer, open[i].peer)
	}

	previous := slices.IndexFunc(open, func(s sentSummary) bool { return s.peer == peer })
	if previous < 0 {
		d.catchUps.unanswered[k] = append(open, sentSummary{peer, now})
		return
	}
	d.catchUps.repeated++
	switch p, waited := d.props.catchUpFailover, now-open[previous].at; {
	case waited >= 2*timeout*9/10:
		p.Check()
	case !d.hasOtherNeighbour(c, space, peer, now):
		p.Skip("no other neighbour")
	default:
		p.Check()
		p.Fail(report.On(e, e.Host, peer).Want("a wait of %v", 2*timeout).Got("%v", waited),
			"host %d sent another summary to host %d, which had not answered, although it had other neighbours", e.Host, peer)
	}
	open[previous].at = now
}

// hasOtherNeighbour reports whether a host certainly had another neighbour to ask: an honest replica of the space that
// has completed the handshake and whose connections have not changed for a timeout.
func (d *Checker) hasOtherNeighbour(c *connSet, space decode.Key, except sim.HostID, at time.Duration) bool {
	s := d.History.SpaceByID[space]
	return s != nil && slices.ContainsFunc(c.ends, func(x *endpoint) bool {
		isOtherNeighbour := x.Up && x.greeted && x.Peer != except
		return isOtherNeighbour && d.replicas[s.Number].Has(int(x.Peer)) && x.since+d.History.Truth.Node.CatchUp < at
	})
}
