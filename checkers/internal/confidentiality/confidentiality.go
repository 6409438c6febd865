// Package confidentiality checks that the content and keys of sealed spaces and closed rooms reach only those entitled to them.
package confidentiality

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker verifies sealed spaces in two ways (SEC-1; I22).
//
// It searches for secrets: no canary of a text and no private or data key is in anything that an honest host sends,
// stores or notes, nor in memory that the hosts of one process share, and a canary is shown only to holders of its key
// and their compute devices. This covers beacons, relays and signaling services too, which have only what was sent to them.
//
// It also follows who was given which key: only members, no removed member for later writes, and every member.
//
// It does the same for private and team rooms, in any space.
type Checker struct {
	report.Builder
	History       *model.History
	props         properties
	scanner       *holdings.Scanner[*secret]
	trackedEpochs map[*model.KeyEpoch]bool // whose keys the scanner has
	deviceKeys    map[string]bool          // likewise
	lastSent      []byte                   // the sends of one broadcast share their bytes, which are searched once
	disclosures   []disclosure             // in order
	disclosed     map[disclosure]sighting

	canaries, envelopes, sealed int
	withheld, readable          int // pairs of a sealed operation and a removed identity, or a replica with its key

	rooms rooms
}

// New returns the confidentiality checker.
func New(h *model.History) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "confidentiality"}, History: h,
		trackedEpochs: map[*model.KeyEpoch]bool{}, deviceKeys: map[string]bool{}, disclosed: map[disclosure]sighting{},
		rooms: newRooms(), scanner: holdings.NewScanner[*secret](secretBytes),
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds {
	return c.History.WantedEvents() | sim.OnSend | sim.OnCommit | sim.OnRun
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	// A secret may span two fragments, and a crash may keep a frame from being completed. So both the parts and the whole
	// are scanned.
	if whole := c.History.Conns.Frames.Whole(e); whole != nil {
		e = whole
	}
	if e.Kind&c.History.WantedEvents() != 0 {
		c.History.Record(e)
	}
	host := c.History.Truth.Host(e.Host)
	if !host.Honest {
		c.noteBetrayals(e)
		return
	}
	switch x := e.Effect.(type) {
	case nil:
		if e.Kind == sim.OnBoot && e.Life == 1 {
			c.trackKey(host.Seed[:], "the identity key of host %d", e.Host)
			c.trackKey(model.X25519Scalar(host.Seed), "the exchange key of host %d", e.Host)
		} else if e.Kind == sim.OnRequest {
			c.trackCanaries(c.History.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}])
		}
	case *step.Send:
		if len(x.Bytes) > 0 && (len(x.Bytes) != len(c.lastSent) || &x.Bytes[0] != &c.lastSent[0]) {
			c.lastSent = x.Bytes
			c.checkNoLeak(c.props.noLeakInOutput, e, "a packet", x.Bytes)
		}
	case *step.Commit:
		c.checkRecords(e, x.Put)
	case *step.Run:
		c.checkReply(e, 0, x.Input) // the device of a host may be shown what its user may
	case *step.Note:
		c.trackEpochKey(c.History.LastNotedOp)
		if x.Kind == step.NoteAuthored {
			c.followRooms(c.History.LastNotedOp)
		}
		if model.AgentRequest(e) == nil { // that note stands for a request, which may be in plaintext
			c.checkNoLeak(c.props.noLeakInOutput, e, "a note", x.Data, []byte(x.Text))
		}
	case *step.Reply:
		c.checkReply(e, x.Request, x.Body)
		c.followRoomReply(e, x)
	}
}

// Sample implements sim.Checker.
func (*Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	last := c.History.TakeSnapshot(end.At, end.View, true)
	union, epochs := c.History.HonestUnion(last), 0
	core := c.History.CoreUnion(last)
	for _, s := range c.History.Spaces {
		epochs += len(s.Epochs)
		c.checkOperations(s)
		if s.Sealed() {
			c.checkKeyDelivery(s, core[s.Number], last, end.Cut != "")
		}
	}
	c.checkDisclosures()
	c.Checked = c.sealed
	c.Metric("secrets looked for", float64(c.scanner.Values), "")
	c.Metric("bytes searched", float64(c.scanner.Searched), "B")
	c.Metric("bytes inflated", float64(c.scanner.Inflated), "B")
	c.Metric("canaries shown to readers", float64(len(c.disclosures)), "")
	c.Metric("epochs", float64(epochs), "")
	c.Metric("envelopes", float64(c.envelopes), "")
	c.Metric("operations kept from one who was removed", float64(c.withheld), "")
	c.Metric("operations that a member can read", float64(c.readable), "")
	summary := report.Counts(c.scanner.Values, "secrets tracked", c.canaries, "of them canaries",
		c.scanner.Searched>>10, "KiB searched", c.sealed, "sealed operations", epochs, "key epochs",
		c.withheld, "times withheld from a removed member")
	// How much a process shares does not follow from the seed, so this comes after the metrics and counts as one case.
	c.props.noLeakInMemory.Check()
	c.checkSharedStore(end.At)
	c.checkSharedStates(last, end.View)
	c.checkRooms(last, union, end.Cut != "")
	return c.Build(end, summary)
}
