package rollout

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The second byte of frames whose first byte is 0.
const (
	helloFrame = iota + 1
	_
	wantManifestFrame
	manifestFrame
	wantChunkFrame
	chunkFrame
)

// The limits of the launchers' protocol.
const (
	maxFrame   = 64 << 10
	chunkBytes = 16 << 10
)

// link is an open connection.
type link struct {
	model.ConnState
	greeted   bool // a node's handshake has arrived
	greetedAt time.Duration
}

func (c *Checker) onTraffic(e *sim.Event, h *host) {
	switch e.Kind {
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		switch l := model.StateOf[link](c.conns.Open(e.Host, in.Conn)); {
		case l == nil || len(in.Bytes) < 2 || in.Bytes[0] != 0:
		case in.Bytes[1] == helloFrame && !l.greeted:
			l.greeted, l.greetedAt = true, e.Key.At
		case in.Bytes[1] == manifestFrame:
			c.onDelivery(h, in.Bytes[2:])
		}
	case sim.OnSend:
		if out := e.Effect.(*step.Send); step.IsUpdateFrame(out.Bytes) {
			c.checkFrame(e, h, model.StateOf[link](c.conns.Open(e.Host, out.Conn)), out.Bytes)
		}
	}
}

// checkFrame checks a frame that a launcher sends.
func (c *Checker) checkFrame(e *sim.Event, h *host, l *link, frame []byte) {
	p, at := c.props.peerLimits, e.Key.At
	if p.Check(); l == nil || !l.greeted {
		p.Fail(report.On(e, e.Host), "the launcher of host %d sent a frame on a connection without a node's handshake", e.Host)
		return
	}
	if len(frame) > maxFrame {
		p.Fail(report.On(e, e.Host, l.Peer).Want("at most %d bytes", maxFrame).Got("%d", len(frame)), "the launcher of host %d sent too large a frame", e.Host)
	}
	switch frame[1] {
	case manifestFrame, chunkFrame:
		serveRate := truth.LimitOf(c.truth.Limits, truth.ServeRate) // every launcher is this build's
		if h.servedTo > at+time.Millisecond {
			p.Fail(report.On(e, e.Host, l.Peer), "the launcher of host %d served its peers faster than %d bytes a second", e.Host, serveRate)
		}
		h.servedTo = max(h.servedTo, at) + time.Duration(len(frame))*time.Second/time.Duration(serveRate)
	case wantManifestFrame, wantChunkFrame:
		if h.askedAt[l.Peer] = at; len(h.poisoners) > 0 {
			c.props.poisonerAvoided.Check()
		}
		if h.poisoners[l.Peer] {
			c.props.poisonerAvoided.Fail(report.On(e, e.Host, l.Peer), "host %d asked host %d again, which had served it a false artefact", e.Host, l.Peer)
		}
	}
}

// onBlame handles a launcher's report that a peer, or with 0 the static host, has served a false artefact.
func (c *Checker) onBlame(e *sim.Event, h *host, peer sim.HostID) {
	if peer == 0 {
		return
	}
	h.poisoners[peer] = true
	if c.props.poisonerAvoided.Check(); c.truth.Host(peer).Honest {
		c.props.poisonerAvoided.Fail(report.On(e, e.Host, peer), "host %d refused an artefact from the honest host %d", e.Host, peer)
	}
}
