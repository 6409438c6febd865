// Package gone checks that deleted means erased. It takes what users wrote and deleted from package prose, and what hosts hold
// from package holdings. No deadline depends on the lists by which nodes schedule an erasure, so it also checks that they sign them.
//
// It unpacks and decrypts frames and records first, and also finds a token in a cache or an index. At the end it probes all journals
// in memory, and the graphs and views of six hosts. It follows a passage only if the deleting host had just shown its document.
package gone

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker is the checker gone. During a run it records when each host last had the marks of users' texts, and at the end it
// compares that with their deadlines.
type Checker struct {
	report.Builder
	history *model.History
	props   properties

	proseFields map[string][]string // by request
	search      *holdings.Search

	// No text can be due before these times, so nothing is searched until then. Without an entry, none can be due at all.
	spaceWatch map[*model.Space]time.Duration
	hostWatch  map[sim.HostID]time.Duration

	sightings map[holdings.Mark]*sightings
	records   map[sim.HostID][]searchedRecord // of the disks at the last sample
	bootedAt  map[boot]time.Duration
	documents documents
}

type properties struct {
	notShown, notStored, notSent *report.Property
	excuses                      excuses
}

func declareProperties(t *report.Table) properties {
	x := declareExcuses(t)
	all := []*report.Excuse{
		x.noCheckpoints, x.beforeUpgrade, x.version, x.partly, x.proposed, x.undone, x.swept,
		x.notDurable, x.invalidated, x.task, x.noEraser, x.noQuorum, x.byzantine,
	}
	return properties{
		excuses: x,
		notShown: t.Liveness("not-shown",
			"After its deletion and the retention, or after its author has had it erased, a text is in no reply or view of an honest host that has caught up.",
			all...),
		notStored: t.Liveness("not-stored",
			"By then it is in no record of that host's disk, be it a pack, a cache or an index, and not in its journal or graph in memory, even encrypted.",
			all...),
		notSent: t.Liveness("not-sent", "By then it is in no frame that the host sends, even encrypted.", all...),
	}
}

func (p *properties) all() []*report.Property {
	return []*report.Property{p.notShown, p.notStored, p.notSent}
}

const (
	defaultRetention = 30 * 24 * time.Hour
	eraseRequest     = "erase_text"
)

// Applies reports whether some text may be due within a run.
func Applies(h *model.History) bool {
	mayEnd := func(s *model.Space) bool {
		return len(s.RightsOps) > 0 && (s.Retention() < defaultRetention || s.Retention() < h.Truth.Calm)
	}
	return h.Truth.ProtocolInUse(feature.Erasure.Release()) && (h.Truth.AsksForErasure || slices.ContainsFunc(h.Spaces, mayEnd))
}

// New returns the checker.
func New(h *model.History) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "gone"}, history: h, proseFields: prose.FieldsOf(), search: holdings.NewSearch(h),
		spaceWatch: map[*model.Space]time.Duration{}, hostWatch: map[sim.HostID]time.Duration{},
		sightings: map[holdings.Mark]*sightings{},
		bootedAt:  map[boot]time.Duration{}, documents: newDocuments(),
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds {
	return c.history.WantedEvents() | sim.OnSend | sim.OnConnDown | sim.OnClose
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	if e.Kind&c.history.WantedEvents() != 0 {
		c.history.Record(e)
	}
	if e = c.history.Conns.Frames.Whole(e); e == nil || !c.history.Truth.Host(e.Host).Honest {
		return
	}
	switch e.Kind {
	case sim.OnBoot:
		c.bootedAt[boot{e.Host, e.Life}] = e.Key.At
		delete(c.documents.shown, e.Host)
	case sim.OnCrash:
		delete(c.documents.shown, e.Host)
	case sim.OnRequest:
		c.onRequest(e, c.requestOf(e, e.Input.(*step.Request).ID))
	case sim.OnNote:
		c.documents.onNote(c.history, e)
	case sim.OnReply:
		c.onReply(e, e.Effect.(*step.Reply))
	case sim.OnSend:
		if c.watches(e.Host, e.Key.At) {
			c.note(source{boot: boot{e.Host, e.Life}, property: c.props.notSent}, e.Key.At, "a frame", c.search.InFrame(e.Effect.(*step.Send).Bytes))
		}
	}
}

func (c *Checker) requestOf(e *sim.Event, id uint64) *model.Request {
	return c.history.RequestByID[model.RequestID{Host: e.Host, ID: id}]
}

// onRequest starts searching for the texts of a request.
func (c *Checker) onRequest(e *sim.Event, r *model.Request) {
	if r == nil {
		return
	}
	space := c.history.SpaceByID[r.Space]
	switch {
	case c.history.SessionAt(e.Host, r.At).SignIn == r:
		delete(c.documents.shown, e.Host)
	case space == nil:
	case r.Kind == eraseRequest:
		c.watch(space, r.At)
	case c.proseFields[r.Kind] != nil:
		for _, text := range prose.TextsOf(r, c.proseFields[r.Kind]) {
			c.search.Add(text)
		}
		c.watch(space, r.At+retentionOf(space))
	}
}

// watch has the hosts of a space searched from the earliest deadline of a text that the beacons may erase at a given time.
func (c *Checker) watch(space *model.Space, erasableAt time.Duration) {
	from := erasableAt + certifyingTime
	if known, found := c.spaceWatch[space]; found && known <= from {
		return
	}
	c.spaceWatch[space] = from
	for i := range c.history.Truth.Hosts {
		h := sim.HostID(i + 1)
		if c.replicates(h, space) && !c.watches(h, from) {
			c.hostWatch[h] = from
		}
	}
}

// watches reports whether some text may be due at a host.
func (c *Checker) watches(h sim.HostID, at time.Duration) bool {
	from, found := c.hostWatch[h]
	return found && from <= at
}

// replicates reports whether a host stores a space, or its priority subgraph.
func (c *Checker) replicates(h sim.HostID, space *model.Space) bool {
	ground := c.history.Truth
	return slices.Contains(ground.Host(h).Spaces, space.ID) || slices.Contains(ground.Spaces[space.Number].Priority.Keepers, h)
}

// retentionOf returns the retention that holds once every replica has all upgrades so far.
func retentionOf(s *model.Space) time.Duration {
	var stated []time.Duration
	for _, u := range s.Upgrades() {
		stated = append(stated, u.StatedRetention())
	}
	if stated == nil {
		return s.Retention()
	}
	return slices.Min(stated)
}

// onReply records what a reply shows, other than what it repeats of its request.
func (c *Checker) onReply(e *sim.Event, reply *step.Reply) {
	r := c.requestOf(e, reply.Request)
	if r == nil {
		return
	}
	c.documents.onReply(r, reply)
	if !c.watches(e.Host, e.Key.At) {
		return
	}
	isEcho := func(f holdings.Find) bool { return hasMark(c.search.InBytes(r.Body), f.Mark) }
	shown := source{boot: boot{e.Host, e.Life}, property: c.props.notShown}
	c.note(shown, e.Key.At, r.Kind, slices.DeleteFunc(c.search.InBytes(reply.Body), isEcho))
}

func hasMark(finds []holdings.Find, m holdings.Mark) bool {
	return slices.ContainsFunc(finds, func(f holdings.Find) bool { return f.Mark == m })
}

// Sample implements sim.Checker.
func (c *Checker) Sample(at time.Duration, v sim.View) { c.searchDisks(at, v) }

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	c.history.TakeSnapshot(end.At, end.View, true) // which links the last operations to their parents
	c.Sample(end.At, end.View)
	for _, space := range c.history.Spaces {
		if len(space.RightsOps) > 0 {
			c.newAudit(space, end).run()
		}
	}
	return c.Build(end, fmt.Sprintf("%d deleted texts sought in views, disks and frames", c.Checked))
}
