package delivery

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// turns holds honest hosts to asking others when a neighbour does not answer (VM-6, SEC-5): a host that catches up tells one
// neighbour what it has, and who left that unanswered is passed over for twice the wait for an answer, as long as there is
// another to ask. Else whoever boasts of operations and is silent keeps it from them.
type turns struct {
	unanswered map[catchUp][]summary
	streaks    map[catchUp]streak
	passed     int // summaries to who may have been passed over
}

// streak is the neighbour that was asked last, and since when no other was.
type streak struct {
	peer        sim.HostID
	since, last time.Duration
}

// catchUp is a host that catches up in a space.
type catchUp struct {
	host  sim.HostID
	space decode.Key
}

// summary is the last one that a neighbour has not answered.
type summary struct {
	peer sim.HostID
	at   time.Duration
}

// answered ends the wait for an answer: any operations that are sent in full, not as news, may be one. It tells whether the host
// is sure to ask on: the answer came in time, and it waits for no other neighbour.
func (t *turns) answered(e *sim.Event, in *step.Packet, wait time.Duration) (asksOn bool) {
	if len(t.unanswered) == 0 || in.Channel != step.Reliable || decode.FrameKind(in.Bytes) != decode.PushFrame {
		return false
	}
	f, space := decode.OpenFrame(in.Bytes)
	k := catchUp{e.Host, space}
	i := slices.IndexFunc(t.unanswered[k], func(s summary) bool { return s.peer == e.Key.Src })
	if receipt, _ := f.Push(); receipt || i < 0 {
		return false
	}
	asksOn = e.Key.At < t.unanswered[k][i].at+2*wait*9/10
	t.unanswered[k] = slices.Delete(t.unanswered[k], i, i+1)
	return asksOn && !slices.ContainsFunc(t.unanswered[k], func(s summary) bool { return e.Key.At < s.at+wait*11/10 })
}

// forget drops what a host that went down was waiting for.
func (t *turns) forget(h sim.HostID) {
	maps.DeleteFunc(t.unanswered, func(k catchUp, _ []summary) bool { return k.host == h })
}

// turn judges whom a host sends a summary to, and that it waits for one answer at a time, unless one neighbour has had its turn for
// ten times that wait. A clock that is slow by a tenth is allowed for.
func (d *Checker) turn(e *sim.Event, out *step.Send) {
	c := &d.circles.hosts[e.Host]
	i := c.place(out.Conn)
	if i < 0 || d.Truth.Node.CatchUp == 0 {
		return
	}
	_, space := decode.OpenFrame(out.Bytes)
	k, peer := catchUp{e.Host, space}, c.ends[i].peer
	list := d.turns.unanswered[k]
	x := d.turns.streaks[k]
	long := e.Key.At >= x.since+9*d.Truth.Node.CatchUp
	if x.peer != peer || e.Key.At > x.last+3*d.Truth.Node.CatchUp {
		x = streak{peer: peer, since: e.Key.At}
	}
	x.last = e.Key.At
	d.turns.streaks[k] = x
	if i := slices.IndexFunc(list, func(s summary) bool { return s.peer != peer && e.Key.At < s.at+d.Truth.Node.CatchUp*9/10 }); i >= 0 && !long {
		d.Fail(e.Key.At, e.ID(), "host %d asks host %d to be brought up to date %v after it asked host %d, which has not answered: both will send the same", k.host, peer, e.Key.At-list[i].at, list[i].peer)
	}
	if i := slices.IndexFunc(list, func(s summary) bool { return s.peer == peer }); i >= 0 {
		d.turns.passed++
		if at := list[i].at; e.Key.At < at+2*d.Truth.Node.CatchUp*9/10 && d.others(c, space, peer, e.Key.At) {
			d.Fail(e.Key.At, e.ID(), "host %d asks host %d again to be brought up to date, which left it without an answer %v ago, and passes over its other neighbours", k.host, peer, e.Key.At-at)
		}
		list[i].at = e.Key.At
		return
	}
	d.turns.unanswered[k] = append(list, summary{peer, e.Key.At})
}

// others tells whether a host surely had another neighbour to ask: an honest one who holds the space and has greeted it.
func (d *Checker) others(c *circle, space decode.Key, but sim.HostID, at time.Duration) bool {
	for i := range c.ends {
		x := &c.ends[i]
		if s := d.SpaceByID[space]; x.up && x.greeted && x.peer != but && s != nil && d.share[s.Number].Has(int(x.peer)) && x.since+d.Truth.Node.CatchUp < at {
			return true
		}
	}
	return false
}
