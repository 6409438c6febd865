// Package compat checks that the releases of a mixed network work together. Other checkers compare a node with this
// build's reference, which a developer changes along with the node. This one compares the releases with each other, and
// says which two disagree on what.
package compat

import (
	"math"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker verifies that releases read each other's frames, agree on the operations that both know, and pass on unchanged
// those that they do not know (VER-4, I26). It collects evidence from events and decides at the next sample, when nodes
// can be asked.
type Checker struct {
	report.Builder
	History *model.History
	props   properties

	releases     []*release // in the order of their first boots
	oldestSchema uint8
	hosts        []hostState // by host
	packet       packet      // the last input of a step that was a packet

	frames   frameEvidence
	ops      opEvidence
	answers  map[*model.OpSet][]*answer // of the sets in the last snapshot
	unknown  unknownOps
	intact   map[storedValue]bool // true if its host wrote it, false if a fault made it
	compared struct{ frames, ops, replicas int }
}

// hostState is what the checker knows about a host's current boot.
type hostState struct {
	release  *release // nil before the first boot, and for a Byzantine host
	up       bool     // it is an honest node and running
	bootedAt time.Duration
	format   uint8 // the newest disk format that any of its boots wrote

	carriers map[decode.Key]*release // by buffered operation: the release that sent it
	onDisk   map[decode.Key]bool     // unknown operations that it has yet to read back; true if another release booted last
}

// New returns a compatibility checker that reads the shared history.
func New(h *model.History) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "compatibility"}, History: h,
		hosts:  make([]hostState, len(h.Truth.Hosts)+1),
		intact: map[storedValue]bool{},
		frames: newFrameEvidence(), ops: newOpEvidence(), oldestSchema: oldestSchemaOf(h.Truth),
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds {
	kinds := c.History.WantedEvents() | model.ConnEvents | sim.OnPacket
	if !c.History.Truth.AllWork(truth.IntactRecords, truth.Forever) {
		kinds |= sim.OnCommit
	}
	return kinds
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	if e = c.History.Conns.Frames.Whole(e); e == nil {
		return
	}
	c.History.Record(e)
	if l := model.StateOf[link](c.History.Conns.Record(e).Opened); l != nil && int(l.Peer) < len(c.hosts) {
		l.release = c.hosts[l.Peer].release
	}
	if e.Kind == sim.OnBoot {
		c.onBoot(e)
		return
	}
	h := &c.hosts[e.Host]
	if h.release == nil {
		return
	}
	switch e.Kind {
	case sim.OnCommit:
		c.onCommit(e.Host, e.Effect.(*step.Commit))
	case sim.OnCrash:
		c.setUp(e, h, false)
	case sim.OnPacket:
		c.onPacket(e, h, e.Input.(*step.Packet))
	case sim.OnNote:
		if c.History.Truth.Host(e.Host).Honest {
			c.onNote(e, h, e.Effect.(*step.Note))
		}
	}
}

func (c *Checker) onBoot(e *sim.Event) {
	t, h := c.History.Truth.Host(e.Host), &c.hosts[e.Host]
	if !t.Honest && !t.Nodeless {
		return
	}
	before := h.release
	c.setUp(e, h, false)
	*h = hostState{release: c.releaseIn(t, e.Life), bootedAt: e.Key.At, format: h.format}
	c.setUp(e, h, true)
	if before != nil && t.Honest {
		c.findUnknownOnDisk(e, h, before)
	}
	h.format = max(h.format, h.release.DiskFormat())
}

func (c *Checker) onNote(e *sim.Event, h *hostState, n *step.Note) {
	switch n.Kind {
	case step.NoteVersion:
		c.onHandshake(e, h)
	case step.NoteIncompatible:
		c.onIncompatible(e, h, n)
	case step.NoteDropped:
		c.onDropped(e, h, n)
	case step.NoteRefused:
		c.onRefused(e, h, n)
	case step.NoteBuffered:
		c.onBuffered(e, h, n)
	case step.NoteForgotten:
		delete(h.carriers, n.Op)
		delete(h.onDisk, n.Op)
	case step.NoteApplied:
		c.onApplied(e, h, n)
	}
}

// Sample implements sim.Checker.
func (c *Checker) Sample(at time.Duration, v sim.View) {
	c.decide(c.History.TakeSnapshot(at, v, false), v, foldBudget)
}

// decide checks the evidence since the last sample. Causes come before their consequences, since the verdict quotes the
// first violation.
func (c *Checker) decide(s *model.Snapshot, v sim.View, budget int) {
	c.checkFrames(v)
	c.learnAdmitted()
	c.checkRefusals(v)
	c.checkReplicas(s, v, budget)
}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	s := c.History.TakeSnapshot(end.At, end.View, true)
	c.decide(s, end.View, math.MaxInt)
	c.props.sameFrameMeaning.SkipN("no node of the release was up", len(c.frames.samples))
	c.countAdmissions()
	c.checkUnknownSpread(s, end)
	c.addReleaseSeries(end.At)
	n, crossed := &c.compared, c.countCrossings()
	c.Checked = c.frames.received + n.ops + n.replicas + crossed.hops + c.unknown.recovered
	c.Metric("frames between releases", float64(c.frames.received), "")
	c.Metric("frames read by two releases", float64(n.frames), "")
	c.Metric("operations admitted by two releases", float64(n.ops), "")
	c.Metric("replicas compared across releases", float64(n.replicas), "")
	c.Metric("operations of unknown kinds passed on", float64(crossed.kinds), "")
	c.Metric("operations with unknown fields passed on", float64(crossed.fields), "")
	c.Metric("unknown operations read from disk", float64(c.unknown.recovered), "")
	c.Metric("unknown operations read after a change of release", float64(c.unknown.recoveredByOther), "")
	return c.Build(end, report.Counts(c.frames.received, "frames between releases", n.ops, "operations admitted by two releases",
		n.replicas, "replica pairs compared", crossed.kinds+crossed.fields, "operations passed on by nodes that do not know them"))
}
