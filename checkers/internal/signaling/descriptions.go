package signaling

import (
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// offerID identifies an offer by what its recipient's browser is given.
type offerID struct {
	peer    sim.HostID
	session step.Conn
	sdp     decode.Key // hashed
}

// onSignal records the signal that a host is handling.
func (s *Checker) onSignal(host sim.HostID, h *signaler, x decode.Signal) {
	switch h.last = x; {
	case s.impersonates(host, &x):
		s.forged++
	case x.Carried && x.Kind == step.Offer && len(x.Text()) > 0:
		h.offered[offerID{x.Peer, x.Session, sha256.Sum256(x.Text())}] = true
	}
}

// justReceived reports whether a Describe holds the signal that the host is handling. Release 3 passes on no SDP.
func (h *signaler) justReceived(d *step.Describe) bool {
	l := &h.last
	return d.Type == l.Kind && sim.HostOf(d.Peer) == l.Peer && d.Session == l.Session &&
		(d.SDP == string(l.Text()) || d.SDP == "" && (!h.negotiates || d.Type == step.Rollback))
}

// onDescribe checks the session description that a host gives its browser.
func (s *Checker) onDescribe(e *sim.Event, h *signaler, d *step.Describe) {
	l, peer := &h.last, sim.HostOf(d.Peer)
	s.props.receivedDescriptions.Check()
	if h.described == e.Key && d.Type == step.Offer && h.offered[offerID{peer, d.Session, sha256.Sum256([]byte(d.SDP))}] {
		return // an authentic offer that had to wait for the answer to another with its session number
	}
	if !h.justReceived(d) {
		s.props.receivedDescriptions.Fail(report.On(e, e.Host, peer),
			"host %d gave its browser the %v of host %d that it had not received", e.Host, d.Type, peer)
		return
	}
	if at, made := s.made[l.Description(peer, e.Host)]; made && d.Type == step.Answer {
		s.props.freshAnswers.Check()
		if c := s.conns.Get(e.Host, d.Session); c != nil && at < c.DialedAt {
			s.props.freshAnswers.Fail(report.On(e, e.Host, peer, h.from),
				"host %d accepted an answer that host %d had made %v before the offer", e.Host, peer, c.DialedAt-at)
		}
	}
	s.props.authenticDescriptions.Check()
	if s.impersonates(e.Host, l) {
		s.props.authenticDescriptions.Fail(report.On(e, e.Host, peer, h.from),
			"host %d accepted the %v in the name of host %d with a forged fingerprint, which puts host %d in the middle",
			e.Host, d.Type, peer, h.from)
	} else if d.Type == step.Answer && s.redialState(h, h.from) == nil {
		s.rescued++
	}
}

// impersonates reports whether a host received a description in the name of an honest peer that never made it.
func (s *Checker) impersonates(to sim.HostID, x *decode.Signal) bool {
	_, made := s.made[x.Description(x.Peer, to)]
	return x.Carried && x.Kind != step.Rollback && s.truth.Host(x.Peer).Honest && !made
}
