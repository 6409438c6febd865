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
			d.skipTurns(p, c, r, spaces, skipNoCredit)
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

// deservesTurn reports whether a connection leads to an honest neighbour in one of the spaces.
func (d *Checker) deservesTurn(x *endpoint, spaces [][32]byte) bool {
	peer := d.History.Truth.Host(x.Peer)
	return x.Up && x.greeted && peer.Honest && replicatesAny(peer, spaces)
}

func (d *Checker) checkAllServed(e *sim.Event, p *report.Property, r *roundRobin, spaces [][32]byte, what string) {
	c := &d.conns.hosts[e.Host]
	for _, x := range c.ends {
		if !d.deservesTurn(x, spaces) {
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

// skipTurns counts the neighbours in a cycle of turns that has begun and is abandoned.
func (d *Checker) skipTurns(p *report.Property, c *connSet, r *roundRobin, spaces [][32]byte, reason string) {
	if r.rounds == 0 {
		return
	}
	for i := range c.ends {
		if d.deservesTurn(c.ends[i], spaces) {
			p.Skip(reason)
		}
	}
}

// restartRoundRobins abandons the cycles of a host whose connections change.
func (d *Checker) restartRoundRobins(h sim.HostID) {
	const reason = "connections changed"
	c := &d.conns.hosts[h]
	d.skipTurns(d.props.headsRoundRobin, c, &c.headsTurns, d.History.Truth.Host(h).Spaces, reason)
	for _, space := range d.History.Truth.Host(h).Spaces {
		if r := c.wantTurns[space]; r != nil {
			d.skipTurns(d.props.wantsRoundRobin, c, r, [][32]byte{space}, reason)
		}
	}
	c.headsTurns, c.wantTurns = roundRobin{}, nil
}
