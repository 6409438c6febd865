package node

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// usualPush is for how many operations of a push room is kept.
const usualPush = 8

// packet hands a neighbour's frame to the layer that it is for. Bytes that are no frame are counted and dropped.
func (n *Node) packet(in *step.Packet) {
	l := n.overlay.Link(in.Conn)
	if l == nil || !n.overlay.Heard(l, n.out) {
		return
	}
	// Whatever was agreed, a kernel has no table but its own.
	f, err := wire.Decode(min(l.Version, n.cfg.Kernel.Max), in.Bytes, &n.frame)
	if err != nil {
		n.drop(l, err.Error(), len(in.Bytes))
		return
	}
	if h, ok := f.(*wire.Hello); ok {
		greeted := n.overlay.Hello(l, h, n.out)
		if greeted {
			n.greet(l)
			n.replica.Opened(l, n.out)
		}
		if !greeted || n.overlay.Lacks() { // perhaps where it holds other spaces than was said
			n.scheduler.Soon(keepLinks, n.overlay.Wait(), n.out)
		}
		return
	}
	if n.overlay.Take(l, f, n.out) {
		return
	}
	switch f := f.(type) {
	case *wire.Push:
		n.pushed(l, f, in.Channel)
		clear(f.Ops) // the list is used again, and would keep a whole catch-up alive
		if len(f.Ops) > usualPush {
			f.Ops = nil
		}
	case *wire.Gossip:
		n.gossiped(l, f)
	case *wire.IHave, *wire.IWant, *wire.IDontWant, *wire.Graft, *wire.Prune, *wire.Survey, *wire.Sounding:
		n.broadcast.Control(l, f)
	case *wire.Heads:
		n.gossip.Heads(l, f, n.now.Mono, n.out)
	case *wire.Signal:
		if n.signaler != nil {
			n.signaler.Carry(l, f, n.out)
		}
	case *wire.Want:
		if l.Version >= wire.V3 {
			n.reconcile(l, f)
		} else {
			n.gossip.Want(l, f, n.out)
		}
	case *wire.Frontier, *wire.Pull, *wire.Cells, *wire.Ranges, *wire.Fingerprints, *wire.Progress, *wire.Resume:
		n.reconcile(l, f)
	case *wire.Summary:
		n.gossip.Summary(l, f, n.now.Mono, n.out)
	case *wire.Ask, *wire.Answer, *wire.Fetch, *wire.Supply:
		n.replicated(l, f)
	case *wire.Receipt:
		n.replica.Receipt(l, f, n.durable, n.out)
	}
}

func (n *Node) drop(l *overlay.Link, why string, size int) {
	note := n.out.Note(step.NoteDropped)
	note.Peer, note.Text, note.N = l.Peer, why, int64(size)
}

// pushed offers a neighbour's operations to the journal, passes on what was new, and promises receipts that were asked for.
func (n *Node) pushed(l *overlay.Link, f *wire.Push, ch step.Channel) {
	space := op.SpaceID(f.Space)
	log := n.journal.Log(space)
	if log == nil || !l.Open(space) {
		n.drop(l, "a space that is not shared", 0)
		return
	}
	if l.Version >= wire.V2 {
		loose, damaged := op.Loose(f.Ops)
		if damaged > 0 || len(loose) > len(f.Ops) {
			n.out.Cost += op.CostPack * time.Duration(len(loose)+damaged)
		}
		if f.Ops = loose; damaged > 0 {
			n.drop(l, "a damaged pack", damaged)
		}
	}
	before := log.Count()
	fresh := n.offer(log, l, f.Ops, ch == step.Reliable && !f.Receipt)
	n.promise(l, log, f, fresh)
	n.missing(log)
	if ch == step.Reliable && !f.Receipt { // what is pushed as news comes otherwise
		n.gossip.Pushed(l, space, len(f.Ops), log.Count()-before, n.now.Mono, n.out)
	}
}

// receive offers operations of a space to the journal, passes on what was new, and gives it. Without a link they come from the
// node's person, and others learn of them when heads are compared.
func (n *Node) receive(log *journal.Log, l *overlay.Link, ops [][]byte) (fresh []*journal.Entry) {
	return n.offer(log, l, ops, false)
}

// offer is receive of what may be an answer: what was pulled is not passed on.
func (n *Node) offer(log *journal.Log, l *overlay.Link, ops [][]byte, answer bool) (fresh []*journal.Entry) {
	var peer step.Addr
	if l != nil {
		peer = l.Peer
	}
	for _, b := range ops {
		for _, e := range n.journal.ReceiveFor(log, peer, b, n.out) {
			n.applied(e, n.out)
			fresh = append(fresh, e)
		}
	}
	if len(fresh) > 0 {
		if l != nil && !(answer && n.pulled(l, log, fresh)) {
			n.gossip.Push(log.ID, fresh, l.Conn, n.out)
		}
		n.recovered(n.journal.Regained(log, fresh, n.out))
		n.scheduler.Soon(flushDisk, flushDelay, n.out)
		n.changed()
	}
	return fresh
}

// missing has the causes that operations wait for asked for, soon.
func (n *Node) missing(log *journal.Log) {
	if log.Waits() {
		n.scheduler.Soon(repairCauses, repairWait, n.out)
	}
}

// maxPromises is for how many operations of one push receipts are given; an honest author asks about one at a time.
const maxPromises = 64

// promise gives or owes receipts for the operations of a push, where it asks for them, and for those that it set free. What
// is admitted and not strictly on the disk is committed so at once.
func (n *Node) promise(l *overlay.Link, log *journal.Log, f *wire.Push, fresh []*journal.Entry) {
	commit := false
	for _, e := range fresh {
		if n.replica.Owes(e.Op.ID) {
			n.journal.Secure(log, e)
			commit = true
		}
	}
	for _, b := range f.Ops[:min(len(f.Ops), maxPromises)] {
		if !f.Receipt {
			break
		}
		o, err := n.cfg.Store.Open(b)
		if err != nil {
			continue
		}
		if e, ok := log.Get(o.ID); !ok {
			if log.Waiting(o.ID) {
				n.replica.Owe(l, log.ID, o.ID)
			}
		} else if !n.replica.Asked(l, log.ID, e, n.out) {
			n.journal.Secure(log, e)
			commit = true
		}
	}
	if commit && n.replicates() {
		n.journal.Sync(n.out)
	} else if commit {
		n.journal.Flush(true, n.out)
	}
}

// applied takes an admitted operation into what it changes: rights, graph, tasks. At boot, when the journal is read back,
// out is nil.
func (n *Node) applied(e *journal.Entry, out *step.Effects) {
	log := n.journal.Log(e.Op.Space)
	g := n.graphs[log]
	void := false
	for _, i := range n.rights.Admitted(log, e) {
		if x := log.Entry(i); n.rights.IsVoid(log, i) {
			void = void || i == e.Index
			g.SetVoid(x.Op) // also of this one, which a snapshot may have brought
		} else {
			g.Revive(x.Op, *log.Author(x))
		}
	}
	if out == nil && !void {
		g.Revive(e.Op, *log.Author(e)) // in a snapshot it may be void
	}
	if n.cfg.Kernel.Known(e.Op) {
		g.Apply(e.Op, *log.Author(e), void)
	} else if out != nil {
		note := out.Note(step.NoteUnknown)
		note.Op, note.Text = e.Op.ID, e.Op.Kind
	}
	n.unseal(log, e)
	n.compute.Applied(log, e, out)
}
