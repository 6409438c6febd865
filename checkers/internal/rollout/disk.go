package rollout

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// disk holds a launcher's intact records.
type disk struct {
	manifest   *manifest
	manifestAt time.Duration // when it was stored, or found at boot
	device     []byte
	current    decode.Key
	artefacts  map[string]time.Duration // by key: when each was stored, or found at boot
}

// commit is a launcher's pending commit.
type commit struct {
	put    []step.Record
	delete []string
}

func artefactKey(hash decode.Key) string { return step.UpdateArtefactKey + hex.EncodeToString(hash[:]) }

// put records what a disk holds under a key.
func (c *Checker) put(d *disk, r step.Record, at time.Duration) {
	switch {
	case r.Key == step.UpdateManifestKey:
		if m := c.open(r.Value); m != d.manifest {
			d.manifest, d.manifestAt = m, at
		}
	case r.Key == step.UpdateDeviceKey && len(r.Value) == 16:
		d.device = r.Value
	case r.Key == step.UpdateCurrentKey && len(r.Value) == 32:
		d.current = decode.ToKey(r.Value)
	case strings.HasPrefix(r.Key, step.UpdateArtefactKey) && r.Key == artefactKey(sha256.Sum256(r.Value)):
		d.artefacts[r.Key] = at
	}
}

// holds reports whether a host has an artefact, and since when.
func (h *host) holds(hash decode.Key) (since time.Duration, ok bool) {
	since, ok = h.disk.artefacts[artefactKey(hash)]
	return since, ok || hash == h.bundled
}

func (c *Checker) onCommit(e *sim.Event, h *host, x *step.Commit) {
	if !step.IsUpdateID(x.ID) {
		return
	}
	h.commits = append(h.commits, commit{slices.Clone(x.Put), slices.Clone(x.Delete)})
	for _, r := range x.Put {
		if r.Key == step.UpdateManifestKey {
			c.checkManifest(e, h, c.open(r.Value))
		} else if strings.HasPrefix(r.Key, step.UpdateArtefactKey) {
			if c.props.publishedCode.Check(); r.Key != artefactKey(sha256.Sum256(r.Value)) {
				c.props.publishedCode.Fail(report.On(e, e.Host), "host %d staged an artefact that does not match its hash", e.Host)
			}
		} else if r.Key == step.UpdateDeviceKey && h.disk.device != nil && !bytes.Equal(r.Value, h.disk.device) {
			c.props.cohort.Fail(report.On(e, e.Host), "host %d replaced the device id from which its cohorts follow", e.Host)
		}
	}
}

// checkManifest checks a manifest that a host is about to store.
func (c *Checker) checkManifest(e *sim.Event, h *host, m *manifest) {
	c.Checked++
	if c.props.signedManifest.Check(); m == nil {
		c.props.signedManifest.Fail(report.On(e, e.Host), "host %d stored a manifest that the developer's keys have not signed", e.Host)
		return
	}
	before := h.written
	if h.written = m; before == nil {
		return
	}
	if len(before.keys) > 0 {
		c.props.retiredKey.Check()
	}
	switch c.props.manifestOrder.Check(); {
	case !m.published && !m.keepsRotationsOf(before):
		c.props.retiredKey.Fail(report.On(e, e.Host), "host %d replaced %v by a manifest that rests on a retired key", e.Host, before)
	case m.olderThan(before):
		c.props.manifestOrder.Fail(report.On(e, e.Host), "host %d replaced %v by the older %v", e.Host, before, m)
	}
}

func (c *Checker) onCommitted(e *sim.Event, h *host, done *step.Committed) {
	if !step.IsUpdateID(done.ID) || len(h.commits) == 0 {
		return
	}
	x := h.commits[0]
	if h.commits = h.commits[1:]; done.Err != 0 {
		return
	}
	for _, key := range x.delete {
		delete(h.disk.artefacts, key)
	}
	for _, r := range x.put {
		if c.put(&h.disk, r, e.Key.At); strings.HasPrefix(r.Key, step.UpdateArtefactKey) {
			c.staged++
		}
	}
	if wanted := c.wantedBy(h); wanted != h.wanted {
		h.wanted, h.wantedSince = wanted, e.Key.At
	}
}

// onDelivery records a file that has reached a host, if it is a manifest that the host may adopt.
func (c *Checker) onDelivery(h *host, file []byte) {
	if len(file) == 0 || file[0] != 0x83 { // an array of three
		return
	}
	if m := c.open(file); h.delivered.olderThan(m) && m.keepsRotationsOf(h.delivered) {
		h.delivered = m
	}
}

// checkExpiry checks a host that begins to download an artefact.
func (c *Checker) checkExpiry(e *sim.Event, h *host) {
	m := h.delivered
	if m == nil {
		return
	}
	c.props.expiry.Check()
	if e.Now.Wall > m.Expires+time.Second && !h.ruledOutBy(m) && !h.ruledOutBy(h.written) {
		c.props.expiry.Fail(report.On(e, e.Host), "host %d began a download %v after its %v had expired", e.Host, e.Now.Wall-m.Expires, m)
	}
}

// ruledOutBy reports whether a manifest leaves a host no future with what it runs.
func (h *host) ruledOutBy(m *manifest) bool {
	_, withdrawn := m.listing(h.running)
	return h.running == decode.Key{} || withdrawn || m != nil && h.release < max(m.Minimum, m.NextMinimum)
}
