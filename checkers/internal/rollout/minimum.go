package rollout

import (
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// request is a client's request.
type request struct {
	id    uint64
	at    time.Duration
	event string
}

// reachesData reports whether a request is one with which a user gets their data out of an outdated node.
func reachesData(body []byte) bool {
	var r struct {
		Do string `cbor:"do"`
	}
	if cbor.Unmarshal(body, &r) != nil {
		return false
	}
	return r.Do == "sign_in" || r.Do == "view_storage" || r.Do == "export_space"
}

// highestMinimum returns the highest minimum version whose grace period has ended by a time.
func (c *Checker) highestMinimum(at time.Duration) (release uint8) {
	for _, m := range c.published {
		if m.at > at {
			break
		}
		if release = max(release, m.Minimum); m.GraceEnds <= c.truth.Wall0+at {
			release = max(release, m.NextMinimum)
		}
	}
	return release
}

// knowsOutdated reports whether a host knows that its release is below the minimum. Without a manifest from after the grace
// period, it knows that once it has itself been up for what remained of the period.
func (c *Checker) knowsOutdated(h *host, at time.Duration) bool {
	m := h.disk.manifest
	switch {
	case m == nil || m != h.delivered:
		return false
	case m.NextMinimum == 0:
		return h.release < m.Minimum
	case at < c.truth.Clock(h.id, truth.Timers).Deadline(h.disk.manifestAt, m.GraceEnds-m.Issued+truth.TimerSlack):
		return h.release < min(m.Minimum, m.NextMinimum)
	}
	return h.release < m.NextMinimum
}

func (c *Checker) onRequest(e *sim.Event, h *host, r *step.Request) {
	blocked := h.running == decode.Key{}
	switch {
	case !blocked && c.artefacts[h.running] == nil: // the thief's code answers, and its manifest gave it any release number
		c.props.minimumDenies.Skip(skipMissedRotation)
	case !blocked && !h.saysOutdated && !c.knowsOutdated(h, e.Key.At):
		if m := h.disk.manifest; m != nil && h.release < m.NextMinimum {
			c.props.gracePeriod.Check()
		}
	case !blocked && reachesData(r.Body):
		c.props.dataAccess.Check()
		h.rescue = r.ID
	default:
		c.props.minimumDenies.Check()
		h.mustDeny = &request{r.ID, e.Key.At, e.ID()}
	}
}

func (c *Checker) onReply(e *sim.Event, h *host, r *step.Reply) {
	var denial step.Denial
	if r.Status != step.Denied || c.cbor.Unmarshal(r.Body, &denial) != nil || denial.Code != step.DenyOutdated {
		return
	}
	c.denied++
	if h.mustDeny != nil && h.mustDeny.id == r.Request && denial.Why != "" {
		h.mustDeny = nil
	}
	if h.running == (decode.Key{}) {
		return
	}
	if r.Request == h.rescue {
		c.props.dataAccess.Fail(report.On(e, e.Host).Request(r.Request), "host %d kept its user from their data, because its release is outdated", e.Host)
	}
	if c.props.gracePeriod.Check(); h.release >= c.highestMinimum(e.Key.At) {
		c.props.gracePeriod.Fail(report.On(e, e.Host).Request(r.Request), "host %d denied a request as outdated while release %d was still supported", e.Host, h.release)
	}
}

// notDenied reports a request whose step has ended without the denial.
func (c *Checker) notDenied(h *host) {
	r := h.mustDeny
	h.mustDeny = nil
	c.props.minimumDenies.Fail(report.At(r.at, h.id).Event(r.event).Request(r.id),
		"host %d runs %s, which is not supported, and did not deny a request with that reason", h.id, c.name(h.running))
}

// checkNodeMinimum checks the minimum with which a node was started.
func (c *Checker) checkNodeMinimum(e *sim.Event, h *host, given uint8) {
	m := h.disk.manifest
	if m == nil || max(m.Minimum, m.NextMinimum, given) == 0 {
		return
	}
	if h.release >= m.Minimum {
		h.minimum = m.Minimum
	}
	if c.props.gracePeriod.Check(); given > c.highestMinimum(e.Key.At) {
		c.props.gracePeriod.Fail(report.On(e, e.Host), "host %d refuses releases below %d before the grace period has ended", e.Host, given)
	}
}

// checkLink checks the protocol on which a node has agreed with a peer.
func (c *Checker) checkLink(e *sim.Event, h *host, n *step.Note) {
	if h.minimum == 0 {
		return
	}
	if c.props.minimumLinks.Check(); n.N < int64(h.minimum) {
		peer := sim.HostOf(n.Peer)
		c.props.minimumLinks.Fail(report.On(e, e.Host, peer).Want("at least %d", h.minimum).Got("%d", n.N),
			"host %d kept a link to host %d, whose release is below the minimum", e.Host, peer)
	}
}
