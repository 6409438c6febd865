// Package gossip spreads admitted operations. Broadcast sends new operations according to a Strategy, and Reconciler
// repairs what it missed by set reconciliation (anti-entropy). Before protocol 3, Gossip does both jobs. The package
// must not authorize operations. It uses only their headers, their sizes and whether they concern rights.
package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Config configures a node's gossip.
type Config struct {
	Fanout int // neighbours to which a new operation is pushed; the rest find it by comparing heads
	Heads  int // neighbours with which heads are compared in one period

	Limits *limits.Lowered // also for the Reconciler, and the Broadcast given to Beside; may be nil
}

// Limits of one frame and of one catch-up.
const (
	pushOps         = 64
	pushBytes       = 32 << 10
	syncOps         = 256 // in the response to a Summary, which is one frame
	syncBytes       = 64 << 10
	packOps         = op.MaxPack // the same, if the response is a pack
	packBytes       = limits.CatchUpBytes
	wantGap         = 8 // from this difference in operation counts, compare chains instead of heads
	syncTimeout     = timing.CatchUp
	maxSyncDuration = 10 * syncTimeout // the same, while a neighbour keeps delivering only a little
)

// Gossip spreads the operations of one node.
type Gossip struct {
	cfg         Config
	journal     *journal.Journal
	overlay     *overlay.Overlay
	turn        uint64 // incremented for each link that gets its turn to compare heads
	roundRobins map[op.SpaceID]*roundRobin
	syncs       []catchUpState
	responses   []summaryProgress
	targets     []*overlay.Link
	ops         [][]byte
	copies      copyRecords // shared with the Broadcast and the Reconciler

	broadcast *Broadcast // handles the links of protocol 3
}

// roundRobin holds a space's rotation counters. They advance with each push, each request for missing parents, and each
// slice of chain tips for which a neighbour had nothing new. They are separate because a shared counter could advance
// by a multiple of the number of neighbours, so that some would never get a turn.
type roundRobin struct{ push, repair, tips int }

// roundRobinOf returns the counters of a space.
func (g *Gossip) roundRobinOf(space op.SpaceID) *roundRobin {
	if g.roundRobins[space] == nil {
		g.roundRobins[space] = &roundRobin{}
	}
	return g.roundRobins[space]
}

// catchUpState tracks a catch-up that this node requested.
type catchUpState struct {
	space   op.SpaceID
	peer    step.Addr
	done    bool          // answered, with nothing new
	since   time.Duration // start of the current series of small responses from this neighbour
	until   time.Duration // when another neighbour may be asked if not done, or this one if done
	retryAt time.Duration // when this neighbour may be asked again if it did not answer
}

// summaryProgress records how far a neighbour's Summary has been answered.
type summaryProgress struct {
	space op.SpaceID
	conn  step.Conn
	last  uint32        // the highest entry sent, ignoring forked chains
	forks uint32        // the entry from which forked chains have not been sent
	until time.Duration // after this time, entries may be sent again
}

// New returns the Gossip of a node with no operations.
func New(cfg Config, j *journal.Journal, o *overlay.Overlay) *Gossip {
	return &Gossip{cfg: cfg, journal: j, overlay: o, roundRobins: map[op.SpaceID]*roundRobin{}, copies: copyRecords{}}
}

// Beside sets the Broadcast to which Push publishes local operations and those from peers on older releases.
func (g *Gossip) Beside(b *Broadcast) {
	g.broadcast = b
	b.limits = g.cfg.Limits
	b.copies = g.copies
}

// Push sends new operations of one space to neighbours other than the one they came from.
func (g *Gossip) Push(space op.SpaceID, entries []*journal.Entry, from step.Conn, out *step.Effects) {
	if l := g.overlay.Link(from); g.broadcast != nil && (l == nil || l.Version < wire.V3) {
		g.broadcast.Publish(space, entries, from != 0)
	}
	targets := g.pushTargets(space, from)
	if len(targets) == 0 {
		return
	}
	g.batches(entries, func(ops [][]byte) {
		g.overlay.Broadcast(targets, step.Unreliable, &wire.Push{Space: space, Ops: ops}, out)
	})
}

// pushTargets picks Fanout neighbours that speak a protocol before 3, rotating the selection with each call.
func (g *Gossip) pushTargets(space op.SpaceID, from step.Conn) []*overlay.Link {
	if !slices.ContainsFunc(g.overlay.Links(), func(l *overlay.Link) bool { return l.Version < wire.V3 }) {
		return nil
	}
	targets := g.neighbours(space, from)
	targets = slices.DeleteFunc(targets, func(l *overlay.Link) bool { return l.Version >= wire.V3 })
	if n := len(targets); n > g.cfg.Fanout {
		t := g.roundRobinOf(space)
		t.push++
		k := t.push % n
		slices.Reverse(targets[:k])
		slices.Reverse(targets[k:])
		slices.Reverse(targets)
		targets = targets[:g.cfg.Fanout]
	}
	return targets
}

// neighbours returns a space's neighbours that have send credit, except one. The slice is valid until the next call.
func (g *Gossip) neighbours(space op.SpaceID, except step.Conn) []*overlay.Link {
	g.targets = g.targets[:0]
	for _, l := range g.overlay.Links() {
		if l.Conn != except && l.First(space) && l.Roomy() {
			g.targets = append(g.targets, l)
		}
	}
	return g.targets
}

// batches splits entries into batches that each fit one frame.
func (g *Gossip) batches(entries []*journal.Entry, send func(ops [][]byte)) {
	size := 0
	g.ops = g.ops[:0]
	for _, e := range entries {
		if len(g.ops) == pushOps || size+len(e.Op.Bytes) > pushBytes && len(g.ops) > 0 {
			send(g.ops)
			g.ops, size = g.ops[:0], 0
		}
		g.ops = append(g.ops, e.Op.Bytes)
		size += len(e.Op.Bytes)
	}
	if len(g.ops) > 0 {
		send(g.ops)
	}
}

// Compare sends this node's heads to the neighbours whose turn it is. The node calls it once per period. It picks the
// least recently served, because rotating by position could starve a neighbour while others come and go.
func (g *Gossip) Compare(out *step.Effects) {
	before := g.turn
	for range g.cfg.Heads {
		var next *overlay.Link
		for _, l := range g.overlay.Links() {
			if l.Version != 0 && (next == nil || l.Turn < next.Turn) {
				next = l
			}
		}
		if next == nil || next.Turn > before {
			return // all have had their turn
		}
		g.turn++
		g.Greet(next, out)
	}
}

// Greet sends this node's heads of every shared space to one neighbour.
func (g *Gossip) Greet(l *overlay.Link, out *step.Effects) {
	l.Turn = g.turn
	for _, s := range l.Shared {
		if log := g.journal.Log(s); log != nil && l.First(s) && l.Roomy() {
			g.sendHeads(l, log, out)
		}
	}
}

func (g *Gossip) sendHeads(l *overlay.Link, log *journal.Log, out *step.Effects) {
	heads := log.Heads()
	g.overlay.Send(l, step.Unreliable, &wire.Heads{
		Space: log.ID, Count: uint32(log.Count()), Digest: log.HeadsDigest(), Heads: wire.IDsOf(heads[:min(len(heads), wire.MaxHeads)]...),
	}, out)
}

// Heads compares a neighbour's heads with ours. If they differ, the side that lacks operations requests them.
func (g *Gossip) Heads(l *overlay.Link, h *wire.Heads, now time.Duration, out *step.Effects) {
	log := g.journal.Log(h.Space)
	if log == nil || !l.Open(h.Space) || log.HeadsDigest() == h.Digest {
		return
	}
	var unknown wire.IDs
	for id := range h.Heads.All() {
		if _, ok := log.Get(id); !ok && !log.Waiting(id) {
			unknown = unknown.Add(id)
		}
	}
	switch {
	case int(h.Count) >= log.Count()+wantGap || len(unknown) == 0 && int(h.Count) >= log.Count():
		g.catchUp(l, log, now, out)
	case len(unknown) > 0:
		g.overlay.Send(l, step.Reliable, &wire.Want{Space: h.Space, IDs: unknown}, out)
	case int(h.Count) < log.Count() && l.Roomy():
		g.sendHeads(l, log, out)
	}
}

// catchUp sends our chain tips to one neighbour, so that it sends what we lack. There is one catch-up per space at a
// time. A neighbour that left one unanswered is skipped once, so that a peer that advertises and then stays silent
// cannot keep us from the others.
func (g *Gossip) catchUp(l *overlay.Link, log *journal.Log, now time.Duration, out *step.Effects) {
	if !l.Roomy() {
		return // a Summary may be large enough to overflow the link
	}
	g.syncs = slices.DeleteFunc(g.syncs, func(s catchUpState) bool { return s.retryAt <= now })
	for _, s := range g.syncs {
		switch same := s.peer == l.Peer; {
		case s.space != log.ID, !same && (s.done || now >= s.since+maxSyncDuration):
		case s.until > now, same && !s.done && g.hasOtherNeighbour(l, log.ID):
			return
		}
	}
	g.syncs = slices.DeleteFunc(g.syncs, func(s catchUpState) bool { return s.space == log.ID && s.peer == l.Peer })
	g.syncs = append(g.syncs, catchUpState{space: log.ID, peer: l.Peer, since: now, until: now + syncTimeout, retryAt: now + 2*syncTimeout})
	tips := log.Tips()
	if n := len(tips); n >= wire.MaxChains { // send one slice; its last chain is the next slice's first
		at := g.roundRobinOf(log.ID).tips * (wire.MaxChains - 1) % n
		tips = append(tips[at:], tips[:at]...)[:wire.MaxChains]
	}
	g.overlay.Send(l, step.Reliable, &wire.Summary{Space: log.ID, Chains: tips}, out)
}

// hasOtherNeighbour reports whether a space has a link to a different peer.
func (g *Gossip) hasOtherNeighbour(l *overlay.Link, space op.SpaceID) bool {
	return slices.ContainsFunc(g.overlay.Links(), func(o *overlay.Link) bool { return o.Peer != l.Peer && o.First(space) })
}

// Summary answers a neighbour's catch-up request with the operations that it lacks, oldest first, as far as one frame
// and the link's credit allow. An empty response means that nothing is left. An honest neighbour has what it was sent
// before it asks again. One that asks for the same entries is answered only after syncTimeout, so no peer can fetch
// more than one copy of a log per connection in that time.
func (g *Gossip) Summary(l *overlay.Link, s *wire.Summary, now time.Duration, out *step.Effects) {
	log := g.journal.Log(s.Space)
	if log == nil || !l.Open(s.Space) || !l.Roomy() {
		return
	}
	packs, ops, bytes := l.Version >= wire.V2, syncOps, syncBytes
	if packs {
		ops, bytes = packOps, packBytes
	}
	entries, ok := g.unsent(l.Conn, log.ID, log.Since(s.Chains, g.firstUnsentFork(l.Conn, log.ID, now), ops, bytes), now)
	if !ok {
		return
	}
	g.ops = g.ops[:0]
	if packs && len(entries) > 1 {
		g.ops = append(g.ops, g.journal.Pack(journal.OpsOf(entries), out))
	} else {
		for _, e := range entries {
			g.ops = append(g.ops, e.Op.Bytes)
		}
	}
	g.overlay.Send(l, step.Reliable, &wire.Push{Space: s.Space, Ops: g.ops}, out)
}

// unsent checks that a response has not been sent already, and records how far it goes. ok is false if it begins before
// the end of the previous one.
func (g *Gossip) unsent(c step.Conn, space op.SpaceID, entries []*journal.Entry, now time.Duration) (_ []*journal.Entry, ok bool) {
	g.responses = slices.DeleteFunc(g.responses, func(a summaryProgress) bool { return a.until <= now })
	i := slices.IndexFunc(g.responses, func(a summaryProgress) bool { return a.conn == c && a.space == space })
	k := slices.IndexFunc(entries, func(e *journal.Entry) bool { return !e.Forked })
	switch {
	case len(entries) == 0:
		return nil, true
	case i < 0:
		i = len(g.responses)
		g.responses = append(g.responses, summaryProgress{space: space, conn: c})
	case k >= 0 && entries[k].Index <= g.responses[i].last:
		return nil, false
	}
	for _, e := range entries {
		if e.Forked {
			g.responses[i].forks = e.Index + 1
		} else {
			g.responses[i].last = e.Index
		}
	}
	g.responses[i].until = now + syncTimeout
	return entries, true
}

// firstUnsentFork returns the entry from which forked chains have not been sent to a neighbour. Chain tips cannot show
// how much of a forked chain it has.
func (g *Gossip) firstUnsentFork(c step.Conn, space op.SpaceID, now time.Duration) uint32 {
	for _, a := range g.responses {
		if a.conn == c && a.space == space && a.until > now {
			return a.forks
		}
	}
	return 0
}

// Pushed handles the result of a Push that may answer a catch-up: how many operations it offered and how many were new.
// A catch-up continues while it delivers new operations, and otherwise yields to other neighbours.
func (g *Gossip) Pushed(l *overlay.Link, space op.SpaceID, offered, fresh int, now time.Duration, out *step.Effects) {
	i := slices.IndexFunc(g.syncs, func(s catchUpState) bool { return s.space == space && s.peer == l.Peer })
	if i < 0 {
		return
	}
	since := g.syncs[i].since
	if x := &g.syncs[i]; x.done || now >= x.until || fresh >= pushOps {
		since = now // it had ended, or is making good progress
	}
	g.syncs[i].done = true
	if offered > 0 {
		n := out.Note(step.NoteSynced)
		n.Peer, n.N = l.Peer, int64(fresh)
	}
	if log := g.journal.Log(space); fresh > 0 && log != nil {
		g.syncs = slices.Delete(g.syncs, i, i+1)
		g.catchUp(l, log, now, out)
		for k := range g.syncs {
			if g.syncs[k].space == space && g.syncs[k].peer == l.Peer {
				g.syncs[k].since = since
			}
		}
	} else {
		g.roundRobinOf(space).tips++
	}
}

// Want sends the requested operations that this node has, each once, as far as the link's credit allows. The neighbour
// asks again for any that it still lacks.
func (g *Gossip) Want(l *overlay.Link, w *wire.Want, out *step.Effects) {
	log := g.journal.Log(w.Space)
	if log == nil || !l.Open(w.Space) || !l.Roomy() {
		return
	}
	var found []*journal.Entry
	for id := range w.IDs.All() {
		if e, ok := log.Get(id); ok && !slices.Contains(found, e) && g.overlay.Grants(l, len(e.Op.Bytes)) {
			found = append(found, e)
		}
	}
	g.batches(found, func(ops [][]byte) {
		if l.Roomy() {
			g.overlay.Send(l, step.Reliable, &wire.Push{Space: w.Space, Ops: ops}, out)
		}
	})
}

// Repair requests missing parents from the neighbours, round-robin. If the gaps lead further and further back, it
// catches up with the peers that sent the waiting operations. Those must have all the parents, and only they bear the
// cost of parents that they invented. It reports whether any parents are missing.
func (g *Gossip) Repair(now time.Duration, out *step.Effects) bool {
	missing := false
	for _, log := range g.journal.Logs() {
		ids := log.Missing()
		if len(ids) == 0 {
			continue
		}
		missing = true
		for _, l := range g.overlay.Links() {
			if slices.Contains(log.Deep(), l.Peer) && l.First(log.ID) && l.Roomy() {
				g.catchUp(l, log, now, out)
			}
		}
		if links := g.neighbours(log.ID, 0); len(links) > 0 {
			t := g.roundRobinOf(log.ID)
			t.repair++
			l := links[t.repair%len(links)]
			g.overlay.Send(l, step.Reliable, &wire.Want{Space: log.ID, IDs: wire.IDsOf(ids[:min(len(ids), wire.MaxIDs)]...)}, out)
		}
	}
	return missing
}
