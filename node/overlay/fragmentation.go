package overlay

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// maxReassemblyBytes limits the unfinished frames of all links together (I16). Each link has at most one.
const maxReassemblyBytes = limits.ReassemblyBytes

// mustFragment reports whether a frame is too long for one message on the link.
func (l *Link) mustFragment(frame []byte) bool {
	return len(frame) > wire.MaxMessage && l.Version >= wire.V4
}

// sendFragments sends all fragments of a frame at once, so that nothing comes between them. They use the reliable
// channel whichever was asked for: on the other, the receiver would hold the rest of a frame whose fragment was lost.
func (l *Link) sendFragments(fragments [][]byte, out *step.Effects) {
	for _, b := range fragments {
		l.credit -= len(b)
		out.Send(l.Conn, step.Reliable, b)
	}
}

// Receive returns the frame that a packet is or completes. It returns false if there is none yet, or if the packet was
// dropped. It may close any link, to stay within maxReassemblyBytes.
func (o *Overlay) Receive(l *Link, in *step.Packet, out *step.Effects) (frame []byte, ok bool) {
	fragment := wire.IsFragment(in.Bytes)
	switch {
	case l.Version < wire.V4:
		return in.Bytes, true
	case in.Channel == step.Reliable:
	case fragment:
		noteDropped(l, "a fragment on the unreliable channel", len(in.Bytes), out)
		return nil, false
	case len(in.Bytes) > wire.MaxMessage:
		noteDropped(l, wire.ErrMessageSize.Error(), len(in.Bytes), out)
		return nil, false
	default:
		return in.Bytes, true
	}
	frame, dropped, err := l.reassembler.Add(in.Bytes)
	if err != nil {
		noteDropped(l, err.Error(), dropped, out)
	}
	if fragment && l.reassembler.Len() > 0 {
		if err != nil || l.reassembler.Len() <= wire.MaxMessage {
			l.reassemblySince = o.now
		}
		o.limitReassembly(out)
	}
	return frame, frame != nil || len(in.Bytes) == 0
}

// limitReassembly closes a link if the unfinished frames are over their limit: of the links that hold at least an equal
// share, the one whose frame began first. So frames that are never finished go before those in transit, and a frame
// within its share is always safe. The link must close, since its peer relies on the channel to lose nothing.
func (o *Overlay) limitReassembly(out *step.Effects) {
	total, _, frames := o.reassemblyBytes()
	if total <= maxReassemblyBytes {
		return
	}
	var oldest *Link
	for _, l := range o.links {
		if l.reassembler.Len() >= total/frames && (oldest == nil || l.reassemblySince < oldest.reassemblySince) {
			oldest = l
		}
	}
	noteDropped(oldest, "too many bytes in unfinished frames", 0, out)
	o.closeLink(oldest, false, out)
}

// reassemblyBytes returns the bytes in all unfinished frames, those in the largest, and the number of such frames.
func (o *Overlay) reassemblyBytes() (total, largest, frames int) {
	for _, l := range o.links {
		if n := l.reassembler.Len(); n > 0 {
			total, largest, frames = total+n, max(largest, n), frames+1
		}
	}
	return total, largest, frames
}

func noteDropped(l *Link, reason string, size int, out *step.Effects) {
	n := out.Note(step.NoteDropped)
	n.Peer, n.Text, n.N = l.Peer, reason, int64(size)
}
