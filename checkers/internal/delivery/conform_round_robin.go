package delivery

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// roundRobin records the neighbours to which a host's timers have sent one kind of frame since its connections last
// changed.
type roundRobin struct {
	lastRound sim.Key // the step of the last round
	rounds    int
	served    []sim.HostID
}

// checkRoundRobin checks that a host sends its heads, and its wants for missing causal parents, to all neighbours in
// turn: after twice as many turns as it has connections, no honest neighbour has been left out (VM-6, VM-9). A node
// that shares its turn counter with other work may pick the same neighbours forever. A node skips a connection without
// send credit, so the count restarts when there is one.
func (d *Checker) checkRoundRobin(e *sim.Event, out *step.Send, kind byte) {
	c := &d.conns.hosts[e.Host]
	peer := d.History.Conns.Peer(e.Host, out.Conn)
	if e.Key.Src != e.Host || peer == 0 || c.hasViews { // the reconciliation checker covers release 3
		return
	}
	p, what := d.props.headsRoundRobin, "its heads"
	r, spaces, turnsPerRound := &c.headsTurns, d.History.Truth.Host(e.Host).Spaces, max(d.History.Truth.Node.Compared, 1)
	if kind == decode.WantFrame {
		_, space := decode.OpenFrame(out.Bytes)
		if c.wantTurns == nil {
			c.wantTurns = map[decode.Key]*roundRobin{}
		}
		if c.wantTurns[space] == nil {
			c.wantTurns[space] = &roundRobin{}
		}
		p, what = d.props.wantsRoundRobin, "a want request"
		r, spaces, turnsPerRound = c.wantTurns[space], [][32]byte{space}, 1
	}
	if r.lastRound != e.Key {
		if slices.ContainsFunc(c.ends, func(x *endpoint) bool { return x.Up && !x.hasCredit() }) {
			p.Skip(skipNoCredit)
			*r = roundRobin{served: r.served[:0]}
		} else if r.rounds*turnsPerRound >= 2*len(c.ends) {
			d.checkAllServed(e, p, r, spaces, what)
			*r = roundRobin{served: r.served[:0]}
		}
		r.lastRound = e.Key
		r.rounds++
	}
	if !slices.Contains(r.served, peer) {
		r.served = append(r.served, peer)
	}
}

func (d *Checker) checkAllServed(e *sim.Event, p *report.Property, r *roundRobin, spaces [][32]byte, what string) {
	c := &d.conns.hosts[e.Host]
	for _, x := range c.ends {
		peer := d.History.Truth.Host(x.Peer)
		if !x.Up || !x.greeted || !peer.Honest || !replicatesAny(peer, spaces) {
			continue
		}
		d.conns.turnsChecked++
		p.Check()
		if !slices.Contains(r.served, x.Peer) {
			p.Fail(report.On(e, e.Host, x.Peer), "host %d did not send %s to host %d, one of its %d connections, in %d rounds",
				e.Host, what, x.Peer, len(c.ends), r.rounds)
		}
	}
}

// restartRoundRobins abandons the cycles of a host whose connections change.
func (d *Checker) restartRoundRobins(h sim.HostID) {
	const reason = "connections changed"
	c := &d.conns.hosts[h]
	d.props.headsRoundRobin.SkipN(reason, min(c.headsTurns.rounds, 1))
	d.props.wantsRoundRobin.SkipN(reason, len(c.wantTurns))
	c.headsTurns, c.wantTurns = roundRobin{}, nil
}
