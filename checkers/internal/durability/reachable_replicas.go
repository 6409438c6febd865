package durability

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// neighbours are whom a host has greeted and is connected to, as it sees it, and whom it has lost.
type neighbours struct {
	conns map[step.Conn]sim.HostID       // that are up
	since map[sim.HostID]time.Duration   // when it last greeted whom it is connected to
	lost  map[sim.HostID][]time.Duration // when it lost the last connection to whom, ascending
	most  int                            // of them at once
	waits []*promise                     // operations that it saved in this life and that lack receipts

	ends   map[sim.HostID]int // of conns, by peer
	chosen []choice           // its active views, from kernel 3 on

	mostChosen int // at once
}

// choice is a neighbour in the active view of a space.
type choice struct {
	peer  sim.HostID
	space decode.Key
	conn  int64
	since time.Duration
}

// witness is who can give a receipt for an operation when it is saved: an honest neighbour that holds its space.
type witness struct {
	host    sim.HostID
	greeted time.Duration
}

// neighbour takes in what changes a host's neighbours.
func (d *Checker) neighbour(e *sim.Event) {
	n := &d.near[e.Host]
	switch e.Kind {
	case sim.OnConnUp:
		in := e.Input.(*step.ConnUp)
		n.joins(in.Conn, sim.HostOf(in.Peer))
	case sim.OnConnDown:
		d.unasked(e.Host, e.Key.At)
		n.part(e.Input.(*step.ConnDown).Conn, e.Key.At)
	case sim.OnClose:
		d.unasked(e.Host, e.Key.At)
		n.part(e.Effect.(*step.Close).Conn, e.Key.At)
	case sim.OnCrash:
		d.unasked(e.Host, e.Key.At)
		n.waits, n.chosen = nil, nil
		for _, c := range slices.Sorted(maps.Keys(n.conns)) {
			n.part(c, e.Key.At)
		}
	}
}

// chose takes in a change of an active view. Who leaves it is lost as a witness, though the connection lingers.
func (d *Checker) chose(e *sim.Event, note *step.Note) {
	n, peer := &d.near[e.Host], sim.HostOf(note.Peer)
	if note.N > 0 {
		n.chosen = append(n.chosen, choice{peer, note.Op, note.N, e.Key.At})
		n.mostChosen = max(n.mostChosen, len(n.chosen))
		return
	}
	d.unasked(e.Host, e.Key.At)
	n.chosen = slices.DeleteFunc(n.chosen, func(c choice) bool { return c.conn == -note.N && c.space == note.Op })
	n.lost[peer] = append(n.lost[peer], e.Key.At)
}

// askable tells whether, and since when, the author of an operation is to ask a host that it is connected to for a receipt: from kernel 3 on
// those of its active view, and none where the space has beacons.
func (d *Checker) askable(p *promise, peer sim.HostID) (since time.Duration, is bool) {
	author, space := p.op.Host, decode.ToKey(p.op.Header.Space)
	n, h := &d.near[author], d.Truth.Host(peer)
	if !h.Honest || !slices.Contains(h.Spaces, space) || d.atBeacons(p) {
		return 0, false
	}
	if i := slices.IndexFunc(n.chosen, func(c choice) bool { return c.peer == peer && c.space == space }); i >= 0 {
		return n.chosen[i].since, true
	}
	return n.since[peer], !truth.Speaks(d.Truth.Host(author), 3, d.Lives[author]) || !truth.Speaks(h, 3, d.Lives[peer])
}

// greets notes that a neighbour greeted.
func (n *neighbours) greets(peer sim.HostID, at time.Duration) {
	if _, before := n.since[peer]; !before {
		n.since[peer] = at
		n.most = max(n.most, len(n.since))
	}
}

// joins begins a connection.
func (n *neighbours) joins(c step.Conn, peer sim.HostID) {
	n.conns[c] = peer
	n.ends[peer]++
}

// part ends a connection.
func (n *neighbours) part(c step.Conn, at time.Duration) {
	peer, up := n.conns[c]
	delete(n.conns, c)
	if !up {
		return
	}
	if n.ends[peer]--; n.ends[peer] == 0 {
		delete(n.ends, peer)
		delete(n.since, peer)
		n.lost[peer] = append(n.lost[peer], at)
	}
}

// loses tells whether it lost a neighbour between two instants.
func (n *neighbours) loses(peer sim.HostID, from, to time.Duration) bool {
	return slices.ContainsFunc(n.lost[peer], func(at time.Duration) bool { return at >= from && at <= to })
}

// witnesses are who can give receipts for an operation that is being saved.
func (d *Checker) witnesses(p *promise) (all []witness) {
	since := d.near[p.op.Host].since
	for _, peer := range slices.Sorted(maps.Keys(since)) {
		if from, is := d.askable(p, peer); is {
			all = append(all, witness{peer, from})
		}
	}
	return all
}

// attested tells whether there are enough witnesses who can be reached until an operation is due, and have room on their disks:
// neither end loses the other, and no cut parts them. With fewer nothing follows for when it becomes durable.
func (d *Checker) attested(p *promise, due time.Duration) bool {
	n := 0
	for _, w := range p.witnesses {
		author := p.op.Host
		if d.Truth.UnderFault(w.host, p.saved, due, "full-disk") {
			continue
		}
		if !d.near[author].loses(w.host, p.saved, due) && !d.near[w.host].loses(author, w.greeted, due) && !d.Truth.Partitioned(author, w.host, p.saved, due) {
			n++
		}
	}
	return n >= d.Truth.Receipts
}
