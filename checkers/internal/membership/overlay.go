// Package membership checks the overlay network: its views, its connectivity and its resistance to eclipse attacks.
package membership

import (
	"encoding/hex"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Overlay judges membership (NET-1, SEC-5; I9): an active view has no more peers than it may, each over a connection that is
// there; views are symmetric and lose the dead; and once the network was calm for long enough, honest hosts are connected among
// themselves and their views are filled and at rest. Where liars hold a space they may be all of somebody's view by chance, so that
// there the links beside the views count too (I17); that these carry what is withheld is for delivery to see.
type Overlay struct {
	report.Builder
	truth truth.Index
	hosts []peering // by host

	changes, partings int           // of active views; partings since the last sample
	settled           int           // samples at which all had to be connected
	eclipsed          int           // the most hosts that views alone left apart at one of them
	restSince         time.Duration // the last sample, if it was such a one
	shape             topology      // of the first space: before the first fault, or else at the last sample
	shaped            bool          // it had settled
	joined            sim.Series
}

// peering is whom a host knows in its life.
type peering struct {
	up, chooses bool // who chooses has active views; for any other, each connection is a neighbour's
	conns       []peerConn
	ties        []tie
}

type peerConn struct {
	conn   step.Conn
	peer   sim.HostID
	chosen bool // the peer had active views too when it came up; its next life may have another kernel
}

// tie is one entry of an active view.
type tie struct {
	peerConn
	space   decode.Key
	alone   time.Duration // since when the peer has no such entry; 0 while it has
	widowed bool          // because it went down
}

func NewOverlay(t *truth.Truth) *Overlay {
	return &Overlay{Builder: report.Builder{CheckerName: "overlay"}, truth: truth.Index{Truth: t}, hosts: make([]peering, len(t.Hosts)+1), joined: sim.Series{Name: "hosts in the largest part of their overlay", Unit: "%"}}
}

// Name implements sim.Checker.
func (o *Overlay) Name() string { return o.CheckerName }

// Wants implements sim.Checker.
func (o *Overlay) Wants() sim.Kinds {
	return sim.OnBoot | sim.OnCrash | sim.OnConnUp | sim.OnConnDown | sim.OnClose | sim.OnNote
}

// Observe implements sim.Checker.
func (o *Overlay) Observe(e *sim.Event) {
	p := &o.hosts[e.Host]
	switch e.Kind {
	case sim.OnNote:
		if n := e.Effect.(*step.Note); n.Kind != step.NoteNeighbour || !o.truth.Host(e.Host).Honest {
			return
		} else if n.N > 0 {
			o.enter(e, tie{peerConn: peerConn{conn: step.Conn(n.N), peer: sim.HostOf(n.Peer)}, space: n.Op})
		} else if t := p.tie(n.Op, sim.HostOf(n.Peer)); t != nil {
			o.leave(e, *t)
		}
	case sim.OnBoot:
		*p = peering{up: true, chooses: truth.Speaks(o.truth.Host(e.Host), 3, e.Life)}
	case sim.OnCrash:
		for len(p.ties) > 0 {
			o.leave(e, p.ties[0])
		}
		p.up, p.conns = false, nil
	case sim.OnConnUp:
		in := e.Input.(*step.ConnUp)
		p.conns = append(p.conns, peerConn{in.Conn, sim.HostOf(in.Peer), o.hosts[sim.HostOf(in.Peer)].chooses})
	default:
		gone := decode.EndedConn(e)
		p.conns = slices.DeleteFunc(p.conns, func(c peerConn) bool { return c.conn == gone })
	}
}

func (p *peering) tie(space decode.Key, peer sim.HostID) *tie {
	for i := range p.ties {
		if t := &p.ties[i]; t.peer == peer && t.space == space {
			return t
		}
	}
	return nil
}

// degree counts the neighbours in a space: all, and those of the active view.
func (p *peering) degree(space decode.Key) (all, chosen int) {
	for i := range p.ties {
		if t := &p.ties[i]; t.space == space {
			if all++; t.chosen {
				chosen++
			}
		}
	}
	return all, chosen
}

func (o *Overlay) enter(e *sim.Event, t tie) {
	p, at := &o.hosts[e.Host], e.Key.At
	o.changes++
	o.Checked++
	over := slices.IndexFunc(p.conns, func(c peerConn) bool { return c.conn == t.conn && c.peer == t.peer })
	if over < 0 {
		o.Fail(at, e.ID(), "host %d takes host %d for a neighbour over a connection that it has not", e.Host, t.peer)
		return
	}
	if p.tie(t.space, t.peer) != nil {
		o.Fail(at, e.ID(), "host %d has host %d twice in its active view of space %s", e.Host, t.peer, decode.ShortID(t.space))
	}
	t.chosen = p.conns[over].chosen
	if back := o.hosts[t.peer].tie(t.space, e.Host); back != nil {
		o.symmetric(t.peer, back, at)
		back.alone, back.widowed = 0, false
	} else if t.chosen && o.truth.Host(t.peer).Honest {
		t.alone = at
	}
	p.ties = append(p.ties, t)
	if _, n := p.degree(t.space); n > o.truth.Views.Active {
		o.Fail(at, e.ID(), "host %d has %d peers in its active view of space %s; it is to have %d at most", e.Host, n, decode.ShortID(t.space), o.truth.Views.Active)
	}
}

func (o *Overlay) leave(e *sim.Event, t tie) {
	p := &o.hosts[e.Host]
	o.changes++
	o.partings++
	o.symmetric(e.Host, &t, e.Key.At)
	p.ties = slices.DeleteFunc(p.ties, func(x tie) bool { return x == t })
	if back := o.hosts[t.peer].tie(t.space, e.Host); back != nil {
		back.alone, back.widowed = e.Key.At, e.Kind == sim.OnCrash
	}
}

// symmetric judges for how long a host has had a neighbour that has not it. Where no fault came between them a word crosses and
// is answered. The dead say nothing: half a cycle of silence and the wait for an answer are each noticed at the next quarter.
func (o *Overlay) symmetric(h sim.HostID, t *tie, at time.Duration) {
	if t.alone == 0 || at < t.alone+truth.TimerSlack {
		return
	}
	net, views := &o.truth.Net, &o.truth.Views
	word := 2*(net.Latency+o.truth.Node.StepCPU) + time.Duration(truth.MaxResends(net, 2))*net.RTO + truth.TimerSlack
	switch long := at - t.alone; {
	case t.widowed && long > views.Cycle+views.Answer+word && !o.truth.UnderFault(h, t.alone, at, "hidden-tab", "frozen-tab", "slow"):
		o.Fail(at, "", "host %d had host %d in its active view %v after that went down; it is to notice within %v", h, t.peer, long, views.Cycle+views.Answer+word)
	case !t.widowed && long > word && o.truth.UndisturbedSince(h, t.peer, t.alone, at) == t.alone:
		o.Fail(at, "", "host %d had host %d in its active view of space %s for %v, and that had not it; a word takes %v at most", h, t.peer, decode.ShortID(t.space), long, word)
	}
}

// Sample implements sim.Checker.
func (o *Overlay) Sample(at time.Duration, v sim.View) {
	for h := range o.hosts {
		for i := range o.hosts[h].ties {
			o.symmetric(sim.HostID(h), &o.hosts[h].ties[i], at)
		}
	}
	mend := o.truth.Settle() - o.truth.Spread()
	settled := at >= mend && !o.truth.Disturbed(at-mend, at)
	largest, all := 0, 0
	for i, s := range o.truth.Spaces {
		g := o.topology(s.ID, false)
		size, inside, outside := g.largest()
		largest, all = largest+size, all+len(g.hosts)
		if i == 0 && (!o.shaped || !o.truth.Disturbed(0, at)) {
			o.shape, o.shaped = g, settled
		}
		if !settled {
			continue
		}
		if outside != 0 && slices.ContainsFunc(o.truth.Hosts, func(h truth.Host) bool { return !h.Honest && slices.Contains(h.Spaces, s.ID) }) {
			o.eclipsed = max(o.eclipsed, len(g.hosts)-size)
			size, inside, outside = o.topology(s.ID, true).largest()
		}
		if outside != 0 && len(g.hosts)-size > o.truth.Exposed { // of those eclipse judges
			o.Fail(at, "", "no way over honest hosts leads from host %d to host %d in space %s, after %v of calm: %d of %d are apart", outside, inside, decode.ShortID(s.ID), mend, len(g.hosts)-size, len(g.hosts))
		}
		o.filled(at, s.ID, g.hosts, v)
	}
	o.joined.At, o.joined.Y = append(o.joined.At, at), append(o.joined.Y, report.Percent(largest, all))
	o.rested(at, settled, all)
}

// topology is the overlay of a space among the honest hosts that are up: who takes whom for a neighbour, and is taken so;
// or, beside that, who is connected at all.
func (o *Overlay) topology(space decode.Key, beside bool) (g topology) {
	place := make([]int, len(o.hosts)) // from 1
	for h := range o.hosts {
		if t := o.truth.Host(sim.HostID(h)); o.hosts[h].up && t.Honest && slices.Contains(t.Spaces, [32]byte(space)) {
			g.hosts = append(g.hosts, sim.HostID(h))
			place[h] = len(g.hosts)
		}
	}
	takes := func(a, b sim.HostID) bool { return beside || !o.hosts[a].chooses || o.hosts[a].tie(space, b) != nil }
	g.edges = make([][]int, len(g.hosts))
	for i, h := range g.hosts {
		for _, c := range o.hosts[h].conns {
			if k := place[c.peer] - 1; k > i && takes(h, c.peer) && takes(c.peer, h) && !slices.Contains(g.edges[i], k) {
				g.edges[i], g.edges[k] = append(g.edges[i], k), append(g.edges[k], i)
			}
		}
	}
	return g
}

// filled judges the views of a space that has settled. One host may have just lost a neighbour, so that it goes by their mean:
// active views lack one place at most, which is all that nobody is evicted for, and passive ones a quarter.
func (o *Overlay) filled(at time.Duration, space decode.Key, hosts []sim.HostID, v sim.View) {
	views, query := &o.truth.Views, step.InspectPassive+" "+hex.EncodeToString(space[:])
	active, places, passive, choosers := 0, 0, 0, 0
	for _, h := range hosts {
		if !o.hosts[h].chooses {
			continue
		}
		known := len(v.Inspect(h, query)) / 4
		if known > views.Passive {
			o.Fail(at, "", "host %d has %d peers in its passive view of space %s; it is to have %d at most", h, known, decode.ShortID(space), views.Passive)
		}
		n, _ := o.hosts[h].degree(space)
		active, passive, choosers = active+n, passive+known, choosers+1
		places += min(views.Active, (views.Degree-views.Side)/len(o.truth.Host(h).Spaces), len(hosts)-1)
	}
	o.Checked += choosers
	if active < places-choosers && !truth.LacksRelay(&o.truth.Signals) {
		o.Fail(at, "", "the active views of %d hosts in space %s have settled with %d of %d places taken", choosers, decode.ShortID(space), active, places)
	}
	places = choosers * min(views.Passive, (len(hosts)-1-views.Active)*2/3)
	if choosers == len(hosts) && at >= time.Duration(views.Passive/6)*views.Cycle && 4*passive < 3*places {
		o.Fail(at, "", "the passive views of %d hosts in space %s know %d peers after %d cycles; shuffles are to bring %d", choosers, decode.ShortID(space), passive, at/views.Cycle, places)
	}
}

// rested judges that views which have settled stay as they are among honest hosts: not each of them loses a neighbour in each cycle.
func (o *Overlay) rested(at time.Duration, settled bool, views int) {
	lying := slices.ContainsFunc(o.truth.Hosts, func(h truth.Host) bool { return !h.Honest && len(h.Spaces) > 0 })
	if since := o.restSince; since > 0 && !lying && !o.truth.Disturbed(since, at) && o.partings > (views+o.truth.Views.Active)*int(1+(at-since)/o.truth.Views.Cycle) {
		o.Fail(at, "", "%d active views lost %d neighbours in %v of calm: they do not come to rest", views, o.partings, at-since)
	}
	if o.partings, o.restSince = 0, 0; settled {
		o.restSince = at
		o.settled++
	}
}

// Verdict implements sim.Checker.
func (o *Overlay) Verdict(end sim.End) sim.Verdict {
	if n := len(o.joined.At); end.Cut == "" && (n == 0 || o.joined.At[n-1] < end.At) {
		o.Sample(end.At, end.View)
	}
	o.shape.measure(&o.Builder)
	o.Series = append(o.Series, report.Downsample(o.joined, 200))
	return o.Build(end, report.Counts(o.changes, "changes of active views", o.settled, "samples at which all were connected", o.eclipsed, "hosts by their anchors alone"))
}
