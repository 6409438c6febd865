package sim

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// deadPeerTimeout is how long after a crash the other end of a connection gets ConnDown with TimedOut. Chromium reports
// the peer connection as failed after this long, and gives no earlier sign that the connection is over. A reboot does not
// shorten the wait, since a new tab has other ports and keys, and cannot answer for the old one.
const deadPeerTimeout = 16 * time.Second

// silenceEndpoint starts the timeout at the other end of a crashed host's endpoint, as unanswered keep-alives would.
func (w *World) silenceEndpoint(id HostID, h *host, c *conn) {
	if c.peerConn != 0 {
		w.schedulePeerDown(id, c.peer, uint32(c.own), uint16(h.life))
	}
}

// rejectStale handles a packet addressed to a process that has crashed. If the sender's endpoint opened only after the
// crash, its timeout starts now.
func (w *World) rejectStale(id HostID, h *host, e *entry) {
	w.schedulePeerDown(id, HostID(e.src), e.arg, e.life)
	w.countLost(e, netsim.Down, w.crashCause(h))
}

func (w *World) schedulePeerDown(dead, peer HostID, conn uint32, life uint16) {
	w.schedule(dead, peer, 0, entry{at: int64(w.now + w.net.Latency(dead, peer)), kind: evPeerDown, arg: conn, ref: uint32(life)})
}

// peerDown handles an endpoint whose peer has crashed. It gets no more send credit, and times out.
func (w *World) peerDown(id HostID, h *host, c *conn) {
	if c.state != connOpen && c.state != connClosing || c.peerDead() {
		return
	}
	c.ensureOutbox().peerDead = true
	if w.tap != nil { // the parallel engine must not read another host
		w.blame(id, h, c, endCause{EndHostDown, c.peer, w.crashCause(&w.hosts[c.peer])})
	}
	w.schedule(id, id, h.life, entry{at: int64(w.now + deadPeerTimeout), kind: evGone, arg: uint32(c.own), tag: uint8(step.TimedOut)})
}

func (c *conn) peerDead() bool { return c.out != nil && c.out.peerDead }
