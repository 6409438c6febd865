// Package rollout checks the distribution of releases: what launchers store, what they start, and when. It reads a host's
// manifest and artefacts from its disk, and takes the bytes that were started from the ground truth.
package rollout

import (
	"crypto/sha256"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker checks the hosts that have a launcher (VER-2).
type Checker struct {
	report.Builder
	props properties
	truth truth.Index
	cbor  cbor.DecMode

	conns     *model.Connections
	published []*manifest
	opened    map[string]*manifest
	artefacts map[decode.Key]*truth.Artefact
	largest   int     // bytes of the largest artefact
	hosts     []*host // by host; nil for one without a launcher

	boots, upgrades, rollbacks, staged, fromPeers, denied int
	refusedManifests, refusedArtefacts, refusedLinks      int
}

// host is what the checker knows of a host with a launcher.
type host struct {
	id          sim.HostID
	bundled     decode.Key
	disk        disk
	lastStarted decode.Key // in the latest boot that started anything
	everStarted map[decode.Key]bool
	boot
}

// boot is the state of a host that a crash ends.
type boot struct {
	up        bool
	bootedAt  time.Duration
	skew      time.Duration // of its wall clock, at its last event
	running   decode.Key    // zero if it started nothing
	release   uint8
	diskNeeds uint8 // the oldest disk format that could read the disk at boot

	written, delivered *manifest // the newest that it has issued a commit for, and that has reached it
	commits            []commit  // pending, oldest first
	wanted             decode.Key
	wantedSince        time.Duration
	expiredAt          time.Duration // the last time at which its stored manifest had expired, by its clock or the true one

	minimum      uint8 // which its node must demand of peers
	saysOutdated bool
	mustDeny     *request // the request of the current step, if it must be denied
	rescue       uint64   // the last request that must not be denied as outdated

	askedAt   map[sim.HostID]time.Duration // when it last asked each peer for a manifest or a chunk
	poisoners map[sim.HostID]bool
	servedTo  time.Duration // the instant up to which its responses have used their rate
}

// New returns the rollout checker.
func New(t *truth.Truth, conns *model.Connections) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "rollout"}, truth: truth.Index{Truth: t}, cbor: decode.NewDecMode(8, 1<<10), conns: conns,
		opened: map[string]*manifest{}, artefacts: map[decode.Key]*truth.Artefact{}, hosts: make([]*host, len(t.Hosts)+1),
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	for _, p := range t.Rollout.Manifests {
		m := c.open(p.File)
		if m == nil {
			c.props.signedManifest.Fail(report.At(p.At), "the developer published a manifest that is malformed or wrongly signed")
			continue
		}
		m.published, m.at, c.published = true, p.At, append(c.published, m)
	}
	for i, a := range t.Rollout.Artefacts {
		c.artefacts[sha256.Sum256(a.File)], c.largest = &t.Rollout.Artefacts[i], max(c.largest, len(a.File))
	}
	for i, h := range t.Hosts {
		if h.Launched != nil && h.Honest {
			c.hosts[i+1] = &host{id: sim.HostID(i + 1), bundled: sha256.Sum256(h.Bundled), everStarted: map[decode.Key]bool{}}
		}
	}
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds {
	return sim.OnCommit | sim.OnCommitted | sim.OnRun | sim.OnJobDone | sim.OnRequest | sim.OnReply | sim.OnNote |
		model.ConnEvents | sim.OnPacket | sim.OnSend
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	c.conns.Record(e)
	h := c.hosts[e.Host]
	if h == nil {
		return
	}
	if h.mustDeny != nil && e.Index < 0 && e.Kind != sim.OnCrash {
		c.notDenied(h)
	}
	if e.Index < 0 {
		h.skew = e.Now.Wall - e.Key.At - c.truth.Wall0
		c.trackExpiry(h, e.Key.At)
	}
	switch e.Kind {
	case sim.OnBoot:
		c.onBoot(e, h)
	case sim.OnCrash:
		h.up, h.mustDeny = false, nil
	case sim.OnCommit:
		c.onCommit(e, h, e.Effect.(*step.Commit))
	case sim.OnCommitted:
		c.onCommitted(e, h, e.Input.(*step.Committed))
	case sim.OnRun:
		if job := e.Effect.(*step.Run); step.IsUpdateID(job.ID) && string(job.Input) != step.UpdateManifestKey {
			c.checkExpiry(e, h)
		}
	case sim.OnJobDone:
		if done := e.Input.(*step.JobDone); step.IsUpdateID(done.ID) {
			c.onDelivery(h, done.Out)
		}
	case sim.OnRequest:
		c.onRequest(e, h, e.Input.(*step.Request))
	case sim.OnReply:
		c.onReply(e, h, e.Effect.(*step.Reply))
	case sim.OnNote:
		c.onNote(e, h, e.Effect.(*step.Note))
	default:
		c.onTraffic(e, h)
	}
}

func (c *Checker) onNote(e *sim.Event, h *host, n *step.Note) {
	switch {
	case n.Kind == step.NoteVersion:
		c.checkLink(e, h, n)
	case n.Kind == step.NoteIncompatible:
		c.refusedLinks++
	case n.Kind != step.NoteUpdate:
	case n.Text == step.UpdateOutdated, n.Text == step.UpdateSupported:
		h.saysOutdated = n.Text == step.UpdateOutdated
	case n.Text == step.UpdateRefused && n.Op == decode.Key{}:
		c.refusedManifests++
	case n.Text == step.UpdateRefused:
		c.refusedArtefacts++
		c.onBlame(e, h, sim.HostOf(n.Peer))
	case n.Text == step.UpdateAccepted && n.Peer != 0:
		c.props.peerSupply.Check()
	case n.Text == step.UpdateStaged && n.Peer != 0:
		c.props.peerSupply.Check()
		c.fromPeers++
	}
}

// name describes an artefact.
func (c *Checker) name(hash decode.Key) string {
	if a := c.artefacts[hash]; a != nil {
		return "release " + a.Release.Name
	} else if hash == (decode.Key{}) {
		return "nothing"
	}
	return "an unpublished artefact"
}

// Sample implements sim.Checker.
func (c *Checker) Sample(at time.Duration, _ sim.View) {
	for _, h := range c.hosts {
		if h != nil && h.up {
			c.checkDeadlines(at, h)
		}
	}
}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	c.Sample(end.At, end.View)
	c.Metric("upgrades", float64(c.upgrades), "")
	c.Metric("rollbacks", float64(c.rollbacks), "")
	c.Metric("artefacts staged", float64(c.staged), "")
	c.Metric("artefacts from peers", float64(c.fromPeers), "")
	c.Metric("artefacts refused", float64(c.refusedArtefacts), "")
	c.Metric("manifests refused", float64(c.refusedManifests), "")
	c.Metric("requests denied as outdated", float64(c.denied), "")
	c.Metric("links refused as outdated", float64(c.refusedLinks), "")
	return c.Build(end, report.Counts(len(c.published), "manifests", c.staged, "artefacts staged", c.boots, "boots", c.upgrades, "upgrades", c.rollbacks, "rollbacks"))
}
