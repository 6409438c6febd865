// Package secret checks that what users write stays with its audience. It takes the audiences from package prose, which
// derives them from requests, and what hosts can read from package holdings. It never asks the model who has a role.
//
// An audience follows from requests, replies and the causal order of their operations. A removal counts once the writer's node has it,
// unless its author may have been removed concurrently. It also excludes those whom its target added concurrently, unless a checkpoint
// covered that first. An admission counts whenever it is made, but under secret history not for earlier messages, files and comments.
// An agent's quotation widens no audience, but a user's own hints reach all of that user's devices.
//
// The checker unpacks and decrypts what each host receives and stores, and searches that and all replies for a text's token, or for a
// phrase of at least 12 bytes. At the end it probes the graphs and views of four outsiders.
package secret

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker is the checker secret. During a run it records where the marks of users' texts occur, and at the end it compares
// that with their audiences.
type Checker struct {
	report.Builder
	history *model.History
	props   properties

	proseFields   map[string][]string // by request
	privateWrites map[string]bool     // the requests whose prose may have a smaller audience than its space

	search *holdings.Search
	copies map[holdings.Mark][]*copies
	shows  map[holdings.Mark][]show
	shown  map[showKey]bool
	probes int

	linkShows  []linkShow
	linksShown map[shownLink]bool
}

// copies is the hosts that have received or stored a mark in one form.
type copies struct {
	holdings.Find
	hosts container.Bitset
}

// show is the first time that a host showed a mark to a user.
type show struct {
	showKey
	at  time.Duration
	how string // the request
}

type showKey struct {
	mark holdings.Mark
	host sim.HostID
	user decode.Key
}

type properties struct {
	notShown, notReadable, notLinked *report.Property
	excuses                          excuses
}

func declareProperties(t *report.Table) properties {
	x := declareExcuses(t)
	all := []*report.Excuse{x.byzantine, x.roomInvalidated, x.oldWriter, x.contested, x.unknownRoom}
	return properties{
		excuses: x,
		notShown: t.Safety("not-shown",
			"No reply shows a text to a user outside its audience, and neither do the graph and the views of such a user at the end.", all...),
		notReadable: t.Safety("not-readable",
			"No host outside a text's audience can read its operation, or any copy in its frames and on its disk, with the keys that its users were given.",
			all...),
		notLinked: t.Safety("not-linked",
			"A link from another space shows no user outside a text's audience the beginning of that text.", all...),
	}
}

// firstRelease is the node release from which rooms are private.
const firstRelease = 5

// Applies reports whether some text may have an audience, and some honest host the views that the checker reads.
func Applies(h *model.History) bool {
	mayHaveSecrets := h.Truth.UsesRooms || h.Truth.UsesCourses || slices.ContainsFunc(h.Spaces, (*model.Space).Sealed)
	return mayHaveSecrets && h.Truth.ProtocolInUse(firstRelease)
}

// New returns the checker.
func New(h *model.History) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "secret"}, history: h, proseFields: prose.FieldsOf(), privateWrites: map[string]bool{},
		search: holdings.NewSearch(h),
		copies: map[holdings.Mark][]*copies{}, shows: map[holdings.Mark][]show{}, shown: map[showKey]bool{},
		linksShown: map[shownLink]bool{},
	}
	for _, k := range prose.Kinds() {
		for _, request := range slices.Concat(k.Creates, k.Replaces) {
			c.privateWrites[request] = c.privateWrites[request] || k.MayBePrivate()
		}
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds {
	return c.history.WantedEvents() | sim.OnPacket | sim.OnCommit | sim.OnConnDown | sim.OnClose
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	if e.Kind&c.history.WantedEvents() != 0 {
		c.history.Record(e)
	}
	switch e = c.history.Conns.Frames.Whole(e); e.Kind {
	case sim.OnRequest:
		c.onRequest(c.history.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}])
	case sim.OnReply:
		c.onReply(e, e.Effect.(*step.Reply))
	case sim.OnPacket:
		c.noteCopies(e.Host, c.search.InFrame(e.Input.(*step.Packet).Bytes))
	case sim.OnCommit:
		for _, r := range e.Effect.(*step.Commit).Put {
			c.noteCopies(e.Host, c.search.InRecord(r))
		}
	}
}

// onRequest starts searching for the texts of a request, if they may have an audience.
func (c *Checker) onRequest(r *model.Request) {
	if r == nil || c.proseFields[r.Kind] == nil {
		return
	}
	space := c.history.SpaceByID[r.Space]
	if space == nil || !space.Sealed() && !c.privateWrites[r.Kind] {
		return
	}
	for _, text := range prose.TextsOf(r, c.proseFields[r.Kind]) {
		c.search.Add(text)
	}
}

// writesOf returns the operations of a request, without its shares of keys.
func writesOf(r *model.Request) []*model.Operation {
	return slices.DeleteFunc(slices.Clone(r.Operations), func(o *model.Operation) bool { return o.KeyShare != nil })
}

// onReply records what a reply shows. A subscription serves whoever is signed in by then.
func (c *Checker) onReply(e *sim.Event, reply *step.Reply) {
	r := c.history.RequestByID[model.RequestID{Host: e.Host, ID: reply.Request}]
	if r == nil {
		return
	}
	user := r.Identity
	if r.Subscribes || user == (decode.Key{}) {
		user = c.history.SignedIn(e.Host)
	}
	c.noteShown(e.Host, user, e.Key.At, r.Kind, reply.Body)
	c.noteLinks(e.Host, user, e.Key.At, r.Kind, reply.Body)
}

func (c *Checker) noteShown(h sim.HostID, user decode.Key, at time.Duration, how string, body []byte) {
	for _, f := range c.search.InBytes(body) {
		key := showKey{f.Mark, h, user}
		if !c.shown[key] {
			c.shown[key] = true
			c.shows[f.Mark] = append(c.shows[f.Mark], show{key, at, how})
		}
	}
}

func (c *Checker) noteCopies(h sim.HostID, finds []holdings.Find) {
	for _, f := range finds {
		i := slices.IndexFunc(c.copies[f.Mark], func(x *copies) bool { return x.Find == f })
		if i < 0 {
			i = len(c.copies[f.Mark])
			c.copies[f.Mark] = append(c.copies[f.Mark], &copies{Find: f})
		}
		c.copies[f.Mark][i].hosts.Add(int(h))
	}
}

// Sample implements sim.Checker.
func (*Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	if slices.ContainsFunc(c.history.Requests, func(r *model.Request) bool { return r.Signed != nil }) {
		c.history.TakeSnapshot(end.At, end.View, true) // which links the last operations to their parents
		for _, space := range c.history.Spaces {
			if len(space.RightsOps) > 0 {
				c.newAudit(space, end).run()
			}
		}
	}
	return c.Build(end, fmt.Sprintf("%d texts stayed with their audiences, %d views of outsiders probed", c.Checked, c.probes))
}
