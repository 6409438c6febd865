//go:build !wasm

package native

import (
	"errors"
	"sync"
	"time"

	"github.com/pion/sctp"
	"github.com/pion/webrtc/v4"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	// sendWindow is how much of pion's buffer counts as having left the host. Unlike a browser, pion counts bytes until
	// they are acknowledged, so without it a sender would wait for a delayed acknowledgement after every SendCredit bytes.
	sendWindow = 256 << 10

	// How long a closed connection may take to deliver what is queued: while the node runs, and when it stops.
	closeTimeout    = 10 * time.Second
	shutdownTimeout = 500 * time.Millisecond
	closePoll       = 10 * time.Millisecond
)

// peer is a WebRTC peer connection with its two data channels.
type peer struct {
	node     *Node
	conn     *conn
	pc       *webrtc.PeerConnection
	channels [2]*webrtc.DataChannel // by step.Channel, which is also their id

	channelOpen chan struct{} // gets a value for each channel
	reported    chan struct{} // closed once the opening has been posted to the loop
	gone        chan struct{} // closed once nothing more can be delivered

	undrained int // bytes sent for which no Drained has been emitted; owned by the loop
}

func (n *Node) newPeer(c *conn) (*peer, error) {
	pc, err := n.newPeerConnection(c)
	if err != nil {
		return nil, err
	}
	p := &peer{node: n, conn: c, pc: pc, channelOpen: make(chan struct{}, 2), reported: make(chan struct{}), gone: make(chan struct{})}
	for _, ch := range []step.Channel{step.Reliable, step.Unreliable} {
		if err := p.addChannel(ch); err != nil {
			p.close()
			return nil, err
		}
	}
	markGone := sync.OnceFunc(func() { close(p.gone) })
	p.channels[step.Reliable].OnClose(func() { // it follows the channel's last message
		markGone()
		p.postWhenOpen(func() { n.fail(c, step.Closed) })
	})
	pc.OnConnectionStateChange(func(s webrtc.PeerConnectionState) {
		if s == webrtc.PeerConnectionStateFailed {
			markGone()
			n.postFor(c, func() { n.fail(c, step.TimedOut) })
		}
	})
	pc.OnDataChannel(func(*webrtc.DataChannel) { n.postFor(c, func() { n.fail(c, step.Closed) }) }) // no node opens one
	return p, nil
}

func (p *peer) addChannel(ch step.Channel) error {
	init := &webrtc.DataChannelInit{Negotiated: new(true), ID: new(uint16(ch))}
	if ch == step.Unreliable {
		init.Ordered, init.MaxRetransmits = new(false), new(uint16(0))
	}
	d, err := p.pc.CreateDataChannel(ch.String(), init)
	if err != nil {
		return err
	}
	p.channels[ch] = d
	d.OnOpen(func() { p.channelOpen <- struct{}{} })
	d.OnMessage(func(m webrtc.DataChannelMessage) { p.postWhenOpen(func() { p.node.receive(p.conn, ch, m.Data) }) })
	d.SetBufferedAmountLowThreshold(sendWindow / 2)
	d.OnBufferedAmountLow(func() { go p.node.postFor(p.conn, p.reportDrained) }) // the caller must not wait for the loop
	return nil
}

// postWhenOpen posts an event after the connection's opening. One channel may get messages before the other is open.
func (p *peer) postWhenOpen(event func()) {
	select {
	case <-p.reported:
		p.node.postFor(p.conn, event)
	case <-p.conn.ctx.Done():
	}
}

// send fails only for a message that is larger than the peer accepts. After any other error the channel is closing, and
// reports that itself once it has delivered the messages that it has received.
func (p *peer) send(ch step.Channel, b []byte) error {
	if err := p.channels[ch].Send(b); errors.Is(err, sctp.ErrOutboundPacketTooLarge) {
		return err
	}
	p.undrained += len(b)
	p.reportDrained()
	return nil
}

func (p *peer) reportDrained() {
	if p.undrained < step.SendCredit {
		return
	}
	queued := max(0, int(p.channels[step.Reliable].BufferedAmount()+p.channels[step.Unreliable].BufferedAmount())-sendWindow)
	for ; p.undrained-queued >= step.SendCredit; p.undrained -= step.SendCredit {
		p.node.drained(p.conn)
	}
}

// flush delivers the queued reliable messages and then closes their channel, which tells the peer. Closing the peer
// connection at once would drop them.
func (p *peer) flush() {
	reliable := p.channels[step.Reliable]
	deadline, stopping := time.After(closeTimeout), p.node.ctx.Done()
	poll := time.NewTicker(closePoll)
	defer poll.Stop()
	for {
		if reliable.BufferedAmount() == 0 && reliable.ReadyState() == webrtc.DataChannelStateOpen {
			reliable.Close()
		}
		select {
		case <-poll.C:
		case <-stopping:
			deadline, stopping = time.After(shutdownTimeout), nil
		case <-p.gone:
			return
		case <-deadline:
			return
		}
	}
}

func (p *peer) close() { p.pc.Close() }
