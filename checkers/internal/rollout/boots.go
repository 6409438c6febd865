package rollout

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// onBoot checks what a host has started against what its disk holds.
func (c *Checker) onBoot(e *sim.Event, h *host) {
	records, at, t := e.Input.(*step.Boot).Disk, e.Key.At, c.truth.Host(e.Host)
	found := disk{current: h.bundled, artefacts: map[string]time.Duration{}}
	for _, r := range records {
		c.put(&found, r, at)
	}
	c.checkManifestKept(e, h, found.manifest, len(records) == 0)
	h.disk, h.boot = found, boot{
		up: true, bootedAt: at, skew: h.skew, diskNeeds: oldestReader(records), written: found.manifest, delivered: found.manifest, wantedSince: at,
		askedAt: map[sim.HostID]time.Duration{}, poisoners: map[sim.HostID]bool{},
	}
	launch := t.Launched(e.Life)
	if launch.File != nil {
		h.running, h.release = sha256.Sum256(launch.File), truth.ReleaseIn(t, e.Life).Protocol
	}
	h.wanted = c.wantedBy(h)
	c.boots++
	c.Checked++
	c.checkChoice(e, h)
	if launch.File == nil {
		return
	}
	c.checkPermitted(e, h)
	c.checkNodeMinimum(e, h, launch.Minimum)
	if before := c.artefacts[h.lastStarted]; before != nil && h.release > before.Release.Protocol {
		c.upgrades++
	} else if before != nil && h.release < before.Release.Protocol {
		c.rollbacks++
	}
	h.lastStarted, h.everStarted[h.running] = h.running, true
}

// oldestReader returns the oldest disk format that can read a disk, as its stamps state: "format/", the disk's format and
// that number. Faults damage only values, so the keys suffice.
func oldestReader(records []step.Record) (oldest uint8) {
	for _, r := range records {
		var format, reader uint8
		if stamp, ok := strings.CutPrefix(r.Key, "format/"); ok {
			if _, err := fmt.Sscanf(stamp, "%d-%d-", &format, &reader); err == nil {
				oldest = max(oldest, reader)
			}
		}
	}
	return oldest
}

// checkManifestKept checks that a boot finds the manifest that was last committed, or a newer one.
func (c *Checker) checkManifestKept(e *sim.Event, h *host, found *manifest, empty bool) {
	switch p := c.props.manifestOrder; {
	case h.disk.manifest == nil:
	case !found.olderThan(h.disk.manifest):
		p.Check()
	case empty || !c.truth.Works(e.Host, truth.DiskContents, h.bootedAt, e.Key.At):
		p.Skip("disk lost or damaged")
	default:
		p.Check()
		p.Fail(report.On(e, e.Host).Want("%v", h.disk.manifest).Got("%v", found), "host %d lost a committed manifest in a crash", e.Host)
	}
}

// usable reports whether an artefact is published, known to a host, not withdrawn, and able to read the host's disk.
func (c *Checker) usable(h *host, hash decode.Key) bool {
	a := c.artefacts[hash]
	listed, withdrawn := h.disk.manifest.listing(hash)
	return a != nil && (listed || hash == h.bundled) && !withdrawn && a.Release.DiskFormat() >= h.diskNeeds
}

// wantedBy returns the artefact that a host should run according to its disk. It is zero if the manifest is forged, or names
// none that the host can use.
func (c *Checker) wantedBy(h *host) decode.Key {
	m, stable := h.disk.manifest, h.bundled
	if m != nil {
		if !m.published {
			return decode.Key{}
		}
		if reached := !m.Halted && m.rank(h.disk.device) < m.Percent; (reached || h.disk.current == m.Candidate) && c.usable(h, m.Candidate) {
			return m.Candidate
		}
		stable = cmp.Or(m.Stable, h.bundled)
	}
	if !c.usable(h, stable) {
		return decode.Key{}
	}
	return stable
}

// checkChoice checks that a host has started what it should, if it holds that, and otherwise what it can.
func (c *Checker) checkChoice(e *sim.Event, h *host) {
	m := h.disk.manifest
	fallbacks := []decode.Key{h.wanted, h.disk.current, h.bundled}
	if m != nil {
		fallbacks = append(fallbacks, m.Stable)
	}
	c.props.offlineStart.Check()
	for _, hash := range fallbacks {
		if _, held := h.holds(hash); h.running == (decode.Key{}) && held && c.usable(h, hash) {
			c.props.offlineStart.Fail(report.On(e, e.Host), "host %d started nothing, although it holds %s", e.Host, c.name(hash))
			return
		}
	}
	if _, held := h.holds(h.wanted); !held || m == nil {
		return
	}
	p := c.props.rollback
	if h.wanted == m.Candidate {
		p = c.props.stagedRuns
	} else if h.running != h.lastStarted && h.running != h.wanted {
		return // not a failure to go back: checkPermitted decides
	}
	if p.Check(); h.running != h.wanted {
		p.Fail(report.On(e, e.Host).Want("%s", c.name(h.wanted)).Got("%s", c.name(h.running)), "host %d did not start the release that its %v names", e.Host, m)
	}
}

const skipMissedRotation = "the host missed the rotation of a stolen key"

// checkPermitted checks that a host was allowed to start what it runs.
func (c *Checker) checkPermitted(e *sim.Event, h *host) {
	m, a, what := h.disk.manifest, c.artefacts[h.running], c.name(h.running)
	listed, withdrawn := m.listing(h.running)
	if a == nil && listed && !m.published { // had the host known of the rotation, retired-key would have failed
		c.props.publishedCode.Skip(skipMissedRotation)
		return
	}
	if c.props.publishedCode.Check(); a == nil {
		c.props.publishedCode.Fail(report.On(e, e.Host), "host %d started bytes that the developer never published (SHA-256 %x)", e.Host, h.running[:6])
		return
	}
	if c.props.withdrawal.Check(); withdrawn {
		c.props.withdrawal.Fail(report.On(e, e.Host), "host %d started %s, which its %v withdraws", e.Host, what, m)
	}
	if c.props.readableDisk.Check(); a.Release.DiskFormat() < h.diskNeeds {
		c.props.readableDisk.Fail(report.On(e, e.Host).Want("disk format %d", h.diskNeeds).Got("%d", a.Release.DiskFormat()),
			"host %d started %s, which cannot read its disk", e.Host, what)
	}
	if m != nil && m.Halted {
		c.props.halt.Check()
	}
	c.props.cohort.Check()
	switch runs := h.running == h.disk.current && h.everStarted[h.running]; {
	case h.running == h.bundled, m != nil && (runs || h.running == m.Stable):
	case m == nil || h.running != m.Candidate:
		c.props.cohort.Fail(report.On(e, e.Host), "host %d started %s, which %v does not offer", e.Host, what, m)
	case m.Halted:
		c.props.halt.Fail(report.On(e, e.Host), "host %d started %s for the first time, although its %v halts the rollout", e.Host, what, m)
	case m.rank(h.disk.device) >= m.Percent:
		c.props.cohort.Fail(report.On(e, e.Host).Want("a cohort of at least %d%%", m.rank(h.disk.device)+1).Got("%d%%", m.Percent),
			"host %d started %s before its cohort", e.Host, what)
	}
}
