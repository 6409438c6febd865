package rollout

import (
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxManifest is the size of the largest manifest.
const maxManifest = 32 << 10

// staticDeadline returns how long an undisturbed host takes to store a file of the static host: it waits for the next
// check and for a download that is in progress, downloads, and commits behind other commits.
func (c *Checker) staticDeadline() time.Duration {
	n := &c.truth.Node
	return c.truth.Rollout.Check + 2*sim.DownloadTime(max(c.largest, maxManifest)) + 4*n.DiskStrict + n.StepCPU + truth.TimerSlack
}

// peerTransfers is what two launchers need to exchange files. They do so without the static host, and below the minimum version.
const peerTransfers = truth.Everything &^ (truth.Downloads | truth.SharedVersion)

// downloadsHindered reports whether a fault may have kept a host from storing a file of the static host in [from, to]. That
// host is outside the network, whose faults count only while the launcher may be waiting for a peer.
func (c *Checker) downloadsHindered(h *host, from, to time.Duration) bool {
	if c.truth.Clock(h.id, truth.Storage|truth.Downloads|truth.WallClock).Paused(from, to) {
		return true
	}
	for _, peer := range slices.Sorted(maps.Keys(h.askedAt)) {
		awaited := h.askedAt[peer]+truth.DelayOf(c.truth.Limits, truth.PeerTimeoutMS) > from
		if awaited && c.truth.PathWorksSince(h.id, peer, peerTransfers, to) > from {
			return true
		}
	}
	return false
}

// checkDeadlines checks that a host has stored what is due.
func (c *Checker) checkDeadlines(at time.Duration, h *host) {
	from := at - c.staticDeadline()
	if from < h.bootedAt || len(c.published) == 0 {
		return
	}
	stored := h.disk.manifest
	if stored != nil && !c.published[len(c.published)-1].keepsRotationsOf(stored) {
		c.props.manifestDeadline.Skip(skipMissedRotation)
		return
	}
	// decide checks one case of a deadline. If a fault excuses it, the host's peers should have helped.
	decide := func(p *report.Property, met bool, what string) {
		if !met && c.downloadsHindered(h, from, at) {
			p.Skip("fault open")
			c.checkPeerSupply(at, h, p == c.props.stagingDeadline)
			return
		}
		if p.Check(); !met {
			p.Fail(report.At(at, h.id), "host %d did not store %s within %v", h.id, what, c.staticDeadline().Round(time.Millisecond))
		}
	}
	if i := sort.Search(len(c.published), func(i int) bool { return c.published[i].at > from }); i > 0 {
		decide(c.props.manifestDeadline, !stored.olderThan(c.published[i-1]), c.published[i-1].String())
	}
	if h.wanted == (decode.Key{}) || h.wanted == h.bundled || h.wantedSince > from {
		return
	}
	c.trackExpiry(h, at)
	if _, held := h.holds(h.wanted); !held && h.expiredAt > from && !h.ruledOutBy(stored) {
		c.props.stagingDeadline.Skip("manifest expired")
	} else {
		decide(c.props.stagingDeadline, held, c.name(h.wanted))
	}
}

// trackExpiry records whether a host may regard its stored manifest as expired.
func (c *Checker) trackExpiry(h *host, at time.Duration) {
	if m := h.disk.manifest; m != nil && c.truth.Wall0+at+max(0, h.skew) >= m.Expires {
		h.expiredAt = at
	}
}

// checkPeerSupply checks a host that lacks its artefact, or else the newest manifest, against the peers that have it.
func (c *Checker) checkPeerSupply(at time.Duration, h *host, artefact bool) {
	for _, l := range model.StatesOf[link](c.conns.AllOpen(h.id)) {
		peer := c.hosts[l.Peer]
		if peer == nil || !peer.up || !l.greeted || peer.bootedAt > l.greetedAt {
			continue
		}
		since, what, chunks := peer.disk.manifestAt, peer.disk.manifest.String(), 1
		if artefact {
			heldSince, held := peer.holds(h.wanted)
			if !held || peer.wanted != h.wanted {
				continue
			}
			since = max(heldSince, peer.wantedSince, h.wantedSince, h.expiredAt)
			what, chunks = c.name(h.wanted), (c.largest+chunkBytes-1)/chunkBytes
		} else if m := peer.disk.manifest; !h.disk.manifest.olderThan(m) || !m.published {
			continue
		}
		since = max(since, l.greetedAt, c.truth.PathWorksSince(h.id, peer.id, peerTransfers, at)+c.truth.Net.RTO)
		if limit := c.peerDeadline(h, peer, since, chunks); at > since+limit {
			c.props.peerSupply.Check()
			c.props.peerSupply.Fail(report.At(at, h.id, peer.id), "host %d did not get %s within %v from its neighbour, host %d",
				h.id, what, limit.Round(time.Millisecond), peer.id)
			return
		}
	}
}

// peerDeadline returns how long a host takes to get a file of some chunks from a peer. It first tries the static host. Each
// other peer that it asks may use up a timeout for every chunk. With this peer, a chunk takes a round trip, and waits for
// one chunk for each of the peer's other neighbours.
func (c *Checker) peerDeadline(h, peer *host, since time.Duration, chunks int) time.Duration {
	net, n := &c.truth.Net, time.Duration(chunks)
	serveRate, peerTimeout := truth.LimitOf(c.truth.Limits, truth.ServeRate), truth.DelayOf(c.truth.Limits, truth.PeerTimeoutMS)
	each := 2*(net.Latency+c.truth.Node.StepCPU) + time.Duration(len(c.conns.AllOpen(peer.id)))*chunkBytes*time.Second/time.Duration(serveRate)
	limit := c.staticDeadline() + n*each + time.Duration(truth.MaxResends(net, 2*chunks))*min(net.RTO, peerTimeout)
	for _, other := range slices.Sorted(maps.Keys(h.askedAt)) {
		if other != peer.id && h.askedAt[other] > since-peerTimeout {
			limit += (n + 1) * peerTimeout
		}
	}
	return limit
}
