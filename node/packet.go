package node

import (
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// maxReusedOps is the longest list of a push's operations whose memory is kept for the next frame.
const maxReusedOps = 8

// onPacket takes a neighbour's packet, which may be a fragment of a frame.
func (n *Node) onPacket(in *step.Packet) {
	l := n.overlay.Link(in.Conn)
	if l == nil || !n.overlay.Heard(l, n.out) {
		return
	}
	if in.Channel == step.Reliable {
		n.overlay.NoteReliable(len(in.Bytes))
	} else {
		n.overlay.NoteUnreliable(len(in.Bytes))
	}
	if frame, ok := n.overlay.Receive(l, in, n.out); ok {
		n.onFrame(l, in.Channel, frame)
		n.overlay.BanIfWasteful(l, n.out)
	}
}

// onFrame decodes a frame and passes it to its layer. A malformed frame is dropped with a note.
func (n *Node) onFrame(l *overlay.Link, channel step.Channel, frame []byte) {
	// Whatever version the link has, a node has no codec newer than its own.
	f, err := wire.Decode(min(l.Version, n.cfg.Kernel.Max), frame, &n.frame)
	if err != nil {
		n.drop(l, err.Error(), len(frame))
		if channel == step.Reliable { // the other channel may have corrupted it
			n.overlay.NoteMalformed(l, len(frame))
		}
		return
	}
	if h, ok := f.(*wire.Hello); ok {
		if channel != step.Reliable && n.cfg.Kernel.Max >= wire.V4 { // only the reliable channel is intact (SEC-4)
			n.drop(l, "a handshake on the unreliable channel", len(frame))
			return
		}
		n.onHello(l, h)
		return
	}
	if n.overlay.Take(l, f, n.out) {
		return
	}
	switch f := f.(type) {
	case *wire.Push:
		n.onPush(l, f, channel)
		clear(f.Ops) // the list is reused, and would keep a whole catch-up response alive
		if len(f.Ops) > maxReusedOps {
			f.Ops = nil
		}
	case *wire.Gossip:
		n.onGossip(l, f)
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
			n.onReconcileFrame(l, f)
		} else {
			n.gossip.Want(l, f, n.out)
		}
	case *wire.Frontier, *wire.Pull, *wire.Cells, *wire.Ranges, *wire.Fingerprints, *wire.Progress, *wire.Resume:
		n.onReconcileFrame(l, f)
	case *wire.Summary:
		n.gossip.Summary(l, f, n.now.Mono, n.out)
	case *wire.Ask, *wire.Answer, *wire.Fetch, *wire.Supply:
		n.onReplicationFrame(l, f)
	case *wire.Task:
		if !n.tasks.Frame(l, f) {
			n.drop(l, "a malformed task message", len(frame))
		}
	case *wire.Direct:
		n.onDirect(l, f)
	case *wire.Receipt:
		n.replica.Receipt(l, f, n.onDurable, n.out)
	}
}

// onHello completes the handshake of a link.
func (n *Node) onHello(l *overlay.Link, h *wire.Hello) {
	opened := n.overlay.Hello(l, h, n.out)
	if opened {
		n.sendHeads(l)
		n.sendClock(l, false, nil)
		n.replica.Opened(l, n.out)
		n.tasks.LinkOpened(l.Peer)
		n.content.LinkOpened(l.Peer)
	}
	if !opened || n.overlay.Lacks() { // the peer may replicate other spaces than expected
		n.scheduler.Soon(maintainLinks, n.overlay.Wait(), n.out)
	}
}

// drop notes that input from a peer was discarded. The reason enters the digest.
func (n *Node) drop(l *overlay.Link, reason string, size int) {
	note := n.out.Note(step.NoteDropped)
	note.Peer, note.Text, note.N = l.Peer, reason, int64(size)
}
