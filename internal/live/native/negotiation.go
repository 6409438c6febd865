//go:build !wasm

package native

import (
	"time"

	"github.com/pion/webrtc/v4"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	gatherTimeout = 2 * time.Second  // after it, a description has the candidates found so far
	openTimeout   = 15 * time.Second // from a dial or an offer to open channels
)

// offer identifies an offer that the node answers.
type offer struct {
	peer    step.Addr
	session step.Conn
	sdp     string
}

// negotiation is the part of a conn that sets up a peer connection.
type negotiation struct {
	remoteAnswer chan string // for a dialed connection

	offer       offer  // for an accepted one
	localAnswer string // empty while candidates are gathered
	answersDue  int    // Describe effects that wait for localAnswer
}

func (n *Node) describe(d *step.Describe) {
	if d.Type == step.Offer {
		n.answer(offer{d.Peer, d.Session, d.SDP})
		return
	}
	c := n.conns[d.Session]
	switch {
	case !n.live[c] || c.peer != d.Peer || c.remoteAnswer == nil:
	case d.Type == step.Rollback:
		n.fail(c, step.TimedOut)
	default:
		c.remoteAnswer <- d.SDP
		c.remoteAnswer = nil
	}
}

// answer makes a peer connection for an offer. A repeated offer gets the same answer again.
func (n *Node) answer(o offer) {
	c := n.answering[o]
	if c == nil {
		if o.sdp == "" || len(n.live) >= maxConns {
			return
		}
		c = n.newConn(o.peer)
		c.offer, n.answering[o] = o, c
		n.negotiate(c, o.sdp)
	}
	c.answersDue++
	n.reportAnswer(c)
}

func (n *Node) reportAnswer(c *conn) {
	for ; c.answersDue > 0 && c.localAnswer != ""; c.answersDue-- {
		n.emit(&step.Described{Type: step.Answer, Peer: c.peer, Session: c.offer.session, SDP: c.localAnswer})
	}
}

func (n *Node) described(c *conn, sdp string) {
	n.checkGathering(sdp)
	if c.dialed {
		n.emit(&step.Described{Type: step.Offer, Peer: c.peer, Session: c.id, SDP: sdp})
		return
	}
	c.localAnswer = sdp
	n.reportAnswer(c)
}

// negotiate starts the goroutine that owns a peer connection from its creation to its closing. Without a remote offer,
// this end makes the offer.
func (n *Node) negotiate(c *conn, remoteOffer string) {
	answers := make(chan string, 1)
	if c.dialed {
		c.remoteAnswer = answers
	}
	n.workers.Go(func() {
		p, err := n.newPeer(c)
		if err != nil {
			n.postFor(c, func() { n.fail(c, step.AtLimit) })
			return
		}
		defer p.close()
		if reason := p.connect(remoteOffer, answers); reason != 0 {
			n.postFor(c, func() { n.fail(c, reason) })
			return
		}
		<-c.ctx.Done()
		p.flush()
	})
}

// connect exchanges descriptions and waits for both channels. It returns zero once it has reported them open.
func (p *peer) connect(remoteOffer string, answers <-chan string) step.DownReason {
	n, c := p.node, p.conn
	deadline := time.After(openTimeout)
	sdp, err := p.localDescription(remoteOffer)
	if err != nil {
		return step.AtLimit // only a dialer reports it, whose offer does not depend on the peer
	}
	n.postFor(c, func() { n.described(c, sdp) })
	for open := 0; open < len(p.channels); {
		select {
		case answer := <-answers:
			if p.pc.SetRemoteDescription(webrtc.SessionDescription{Type: webrtc.SDPTypeAnswer, SDP: answer}) != nil {
				return step.Refused
			}
		case <-p.channelOpen:
			open++
		case <-deadline:
			return step.TimedOut
		case <-c.ctx.Done():
			return step.Closed
		}
	}
	n.postFor(c, func() { n.opened(c, p) })
	close(p.reported)
	return 0
}

// localDescription returns an offer, or the answer to a remote one, with its candidates.
func (p *peer) localDescription(remoteOffer string) (string, error) {
	var local webrtc.SessionDescription
	var err error
	if remoteOffer == "" {
		local, err = p.pc.CreateOffer(nil)
	} else if err = p.pc.SetRemoteDescription(webrtc.SessionDescription{Type: webrtc.SDPTypeOffer, SDP: remoteOffer}); err == nil {
		local, err = p.pc.CreateAnswer(nil)
	}
	if err != nil {
		return "", err
	}
	gathered := webrtc.GatheringCompletePromise(p.pc)
	if err := p.pc.SetLocalDescription(local); err != nil {
		return "", err
	}
	select {
	case <-gathered:
	case <-time.After(gatherTimeout):
	case <-p.conn.ctx.Done():
		return "", p.conn.ctx.Err()
	}
	return p.pc.LocalDescription().SDP, nil
}
