package sim

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Defaults of WebRTC.
const (
	defaultConnLimit    = 500
	defaultCollectAfter = 5 * time.Minute
)

// acceptedOffer is a peer's offer that the process has described, which allows that peer's dial until it expires.
type acceptedOffer struct {
	peer     HostID
	conn     step.Conn
	remote   fingerprint // in the offer; empty if the process gave no SDP, and any is then accepted
	answerAt time.Duration
	expires  time.Duration
}

// atConnLimit reports whether a browser has reached its limit of peer connections, and counts that in the ledger. It
// first closes expired offers and collects closed connections.
func (w *World) atConnLimit(id HostID, h *host) bool {
	x := h.ensureExtra()
	x.offers = slices.DeleteFunc(x.offers, func(o acceptedOffer) bool {
		if o.expires < w.now {
			x.closedAt = append(x.closedAt, o.expires)
		}
		return o.expires < w.now
	})
	collected := w.now - cmp.Or(w.cfg.WebRTC.CollectAfter, defaultCollectAfter)
	x.closedAt = slices.DeleteFunc(x.closedAt, func(at time.Duration) bool { return at <= collected })
	if !w.cfg.WebRTC.isBrowser(id) {
		return false
	}
	n := len(x.offers) + len(x.closedAt)
	for i := range h.conns {
		if c := &h.conns[i]; c.state != connFree && c.ice != nil {
			n++
		}
	}
	if n < cmp.Or(w.cfg.WebRTC.Limit, defaultConnLimit) {
		return false
	}
	w.count(0, "connections over a browser's limit", 1)
	return true
}

// acceptOffer executes the Describe of an offer. A repeated offer gets the same answer, and extends its expiry.
func (w *World) acceptOffer(id HostID, h *host, d *step.Describe) {
	x := h.ensureExtra()
	o := acceptedOffer{HostOf(d.Peer), d.Session, fingerprintIn(d.SDP), w.now + AnswerTime, w.now + SetupMax}
	if d.SDP != "" && o.remote == "" {
		return // a browser rejects it
	}
	switch i := h.findOffer(o.peer, o.conn, o.remote); {
	case i >= 0:
		x.offers[i].expires, o.answerAt = o.expires, max(w.now, x.offers[i].answerAt)
	case o.remote != "" && h.hasAccepted(&o):
		o.answerAt = w.now
	case w.atConnLimit(id, h):
		return
	default:
		x.offers = append(x.offers, o)
	}
	if o.remote != "" {
		answer := step.Described{Type: step.Answer, Peer: d.Peer, Session: d.Session}
		w.reportDescription(id, h, answer, w.acceptorFingerprint(id, uint16(h.life), o.remote), o.answerAt)
	}
}

// hasAccepted reports whether an offer has already become a connection.
func (h *host) hasAccepted(o *acceptedOffer) bool {
	return slices.ContainsFunc(h.conns, func(c conn) bool {
		return c.state != connFree && c.peer == o.peer && c.peerConn == o.conn && c.ice != nil && c.ice.remote == o.remote
	})
}

// findOffer returns the index of the accepted offer for a peer's dial with a fingerprint, or -1.
func (h *host) findOffer(peer HostID, conn step.Conn, remote fingerprint) int {
	return slices.IndexFunc(h.ensureExtra().offers, func(o acceptedOffer) bool {
		return o.peer == peer && o.conn == conn && o.remote == remote
	})
}

// expectsDial reports whether a host has accepted any offer for a peer's dial.
func (h *host) expectsDial(peer HostID, conn step.Conn) bool {
	return slices.ContainsFunc(h.ensureExtra().offers, func(o acceptedOffer) bool { return o.peer == peer && o.conn == conn })
}

// admit consumes the accepted offer that an open packet needs, and returns the new endpoint's session. The offer must have
// the dialer's true fingerprint, or no SDP. Servers need no offer.
func (w *World) admit(id HostID, h *host, e *entry) (s *iceSession, ok bool) {
	peer, conn := HostID(e.src), step.Conn(e.arg)
	if w.cfg.WebRTC == nil || !h.expectsDial(peer, conn) {
		return nil, !w.cfg.WebRTC.isBrowser(id)
	}
	i := h.findOffer(peer, conn, w.dialerFingerprint(peer, e.life, conn))
	if i < 0 {
		i = h.findOffer(peer, conn, "")
	}
	if i < 0 {
		return nil, false
	}
	s = &iceSession{via: w.cfg.WebRTC.relay(HostID(e.ref)), remote: h.extra.offers[i].remote}
	h.extra.offers = slices.Delete(h.extra.offers, i, i+1)
	if e.ref == 0 {
		w.count(0, "connections direct", 1)
	} else {
		w.count(0, "connections relayed", 1)
	}
	return s, true
}
