package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// waitingPing is a ping of the content store that waits for send credit. So do the chunks for its link, which thus stay behind it.
type waitingPing struct {
	link  *overlay.Link
	frame *wire.Direct
}

// sendChunk sends a frame with a chunk. During a call a ping follows it, whose answer makes room for the next.
func (n *Node) sendChunk(l *overlay.Link, f *wire.Direct) {
	if !n.overlay.Uplink().HasCall() {
		n.overlay.SendData(l, f, len(f.Body), n.out)
		return
	}
	n.overlay.Send(l, step.Reliable, f, n.out)
	body, key := n.content.Ping()
	l.Upload().Send(key, len(f.Body), n.now.Mono)
	n.direct.pings = append(n.direct.pings, waitingPing{l, &wire.Direct{Space: f.Space, Topic: []byte(content.Topic), Body: body}})
	n.flushPings()
}

// flushPings sends the pings whose links have credit, and forgets those of closed links.
func (n *Node) flushPings() {
	n.direct.pings = slices.DeleteFunc(n.direct.pings, func(p waitingPing) bool {
		if n.overlay.Link(p.link.Conn) != p.link {
			return true
		}
		hasCredit := p.link.Roomy()
		if hasCredit {
			n.overlay.Send(p.link, step.Reliable, p.frame, n.out)
		}
		return hasCredit
	})
}

// onPong takes the answer to a ping. Two hosts that have dialled each other have two links, and it may come on the other.
func (n *Node) onPong(peer step.Addr, pong content.Pong) {
	for _, l := range n.overlay.Links() {
		if l.Peer != peer {
			continue
		}
		if l.Upload().Answer(pong.Key, n.now.Mono) || !pong.IsEarly && l.Download().Answer(pong.Key, n.now.Mono) {
			n.content.Drained()
			return
		}
	}
}
