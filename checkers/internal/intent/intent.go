// Package intent checks that documents show what their users meant (APP-EDITOR). It works only from clients' requests and
// from the views that they are shown, and knows nothing of how a node stores or merges edits.
//
// It follows text by its characters. One that all requests about a document type only once is a token, whose place is
// known in every view. Where the checker cannot tell what a request meant, it assumes the meaning that excuses most.
package intent

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker is the checker intent.
type Checker struct {
	report.Builder
	truth   *truth.Truth
	history *model.History // for charter versions, excerpts and invalidated operations, never for the meaning of an edit
	props   properties

	clients   map[sim.HostID]*client
	documents []*document // in the order of their creation
	byID      map[id]*document
	proposals map[id]*proposal
	requests  int // so far, which orders them

	rightsChanged map[decode.Key]bool // by space
	findings      []finding
	due           []*character // the buffer of dueCharacters
}

// id is that of a document, a block or a proposal.
type id = decode.ElementID

// client is what the checker knows of the clients of one host, since its boot or its last sign-in.
type client struct {
	open    map[uint64]*request // those that may get further replies
	current *view               // what it was shown, if the host has had no input since
	memory  map[*document]*memory
	user    string // the seed with which it signed in
	changes int    // the operations that the host has applied, other than its own typing and marks
}

// finding is a violation. It is reported at the end, unless the loss of rights may explain it.
type finding struct {
	property *report.Property
	space    decode.Key
	where    report.Violation
	what     string
	about    rune // orders the findings of checkEach
}

// Applies reports whether clients edit documents in a run without Byzantine nodes, whose writes follow no request.
func Applies(t *truth.Truth) bool {
	return t.EditsDocuments && !slices.ContainsFunc(t.Hosts, func(h truth.Host) bool { return h.Liar != "" && !h.Nodeless })
}

// New returns the checker.
func New(h *model.History) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "intent"}, truth: h.Truth.Truth, history: h, clients: map[sim.HostID]*client{},
		byID: map[id]*document{}, proposals: map[id]*proposal{}, rightsChanged: map[decode.Key]bool{},
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
}

// Wants implements sim.Checker. Of the inputs other than requests, it only notes that one has come.
func (c *Checker) Wants() sim.Kinds {
	return c.history.WantedEvents() | sim.OnPacket | sim.OnTimer | sim.OnLoaded | sim.OnJobDone
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	if e.Kind&c.history.WantedEvents() != 0 {
		c.history.Record(e)
	}
	switch e.Kind {
	case sim.OnRequest:
		c.onRequest(e, e.Input.(*step.Request))
	case sim.OnReply:
		c.onReply(e, e.Effect.(*step.Reply))
	case sim.OnNote:
		c.onNote(e, e.Effect.(*step.Note))
	case sim.OnBoot:
		delete(c.clients, e.Host)
	default:
		if c.clients[e.Host] != nil {
			c.clients[e.Host].current = nil
		}
	}
}

// Sample implements sim.Checker.
func (c *Checker) Sample(time.Duration, sim.View) {}

func (c *Checker) clientOf(h sim.HostID) *client {
	if c.clients[h] == nil {
		c.clients[h] = &client{open: map[uint64]*request{}, memory: map[*document]*memory{}}
	}
	return c.clients[h]
}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	for _, h := range slices.Sorted(maps.Keys(c.clients)) {
		for _, d := range c.documents {
			if end.Cut == "" {
				c.checkFinalView(end, h, d)
			}
		}
	}
	invalidated := c.spacesWithInvalidations(end)
	for _, f := range c.findings {
		if invalidated[f.space] {
			f.property.Skip(skipRights)
		} else {
			f.property.Fail(f.where, "%s", f.what)
		}
	}
	return c.Build(end, fmt.Sprintf("%d views of %d documents compared with their users' requests", c.Checked, len(c.documents)))
}

// spacesWithInvalidations returns the spaces in which a client's host has an invalidated operation. The reference model derives
// that from the host's operations, so a node cannot excuse itself.
func (c *Checker) spacesWithInvalidations(end sim.End) map[decode.Key]bool {
	spaces := map[decode.Key]bool{}
	for _, k := range c.history.TakeSnapshot(end.At, end.View, true).Replicas {
		if c.clients[k.Host] != nil && k.Set != nil && len(k.Set.VoidIDs()) > 0 {
			spaces[k.Space.ID] = true
		}
	}
	return spaces
}

// checkFinalView checks what a host's user is shown who opens a document at the end.
func (c *Checker) checkFinalView(end sim.End, h sim.HostID, d *document) {
	if c.skipsExcerpt(h, d) {
		return
	}
	body := apps.EncodeView(apps.Object{"do": "view_document", "space": d.space[:], "document": d.id[:]})
	answer := end.View.Inspect(h, fmt.Sprintf("%s %x%x", step.InspectView, d.space[:], []byte(body)))
	if len(answer) < 2 || step.Status(answer[1]) != step.Shown {
		return
	}
	v := decodeView(d, d.id, answer[2:])
	if v == nil {
		return
	}
	v.document.learnBlocks(v)
	x := c.newInspection(v, h, end.View.Life(h), report.At(end.At, h))
	x.check(c.requests + 1)
	x.checkTables()
}

// skipsExcerpt reports whether a host's view of a document may come from an excerpt, and counts it.
func (c *Checker) skipsExcerpt(h sim.HostID, d *document) bool {
	skips := c.history.ShowsExcerpt(h, d.space)
	if skips {
		c.props.typedOnce.Skip(model.SkipExcerpt)
	}
	return skips
}
