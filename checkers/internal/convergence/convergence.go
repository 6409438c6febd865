// Package convergence checks that replicas converge to the state that their operations specify, and that replies and
// views agree with that state.
package convergence

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// foldBudget bounds the operations that are folded by the specs at one sample, so that a sample at which every host holds
// another set does not cost the run. At the end there is no bound.
const foldBudget = 5000

// Checker judges that state is a function of the operations, and that honest hosts come to hold the same ones: equal
// sets answer byte-identical state, void and heads, state is the specs' fold, nothing acknowledged is missing, nothing is
// invented (VM-5, VER-4; I1, I2, I5, I6, I8, I12, I26).
type Checker struct {
	report.Builder
	*model.History
	naming     naming
	turn       int
	boots      map[sim.HostID]time.Duration
	applied    []time.Duration     // when a host last took an operation in
	judged     map[decode.Key]bool // operations of which the origin was looked at
	reported   map[decode.Key]bool // what does not belong in a set, once told
	sets       int                 // distinct (set, schema) folded
	folded     int                 // operations folded
	compared   int                 // states compared
	kept       int                 // bytes of operations compared at hosts that do not know their kind
	asked      int                 // honest requests behind operations
	taken      int                 // values taken out of sets
	causality  causality
	typing     typing
	readouts   readouts
	bundles    bundles
	stables    []stability
	inquiries  []inquiry
	inquirers  int                       // answers that could have been kept
	thinned    int                       // how often every other one was dropped
	answered   int                       // of them that were judged
	pictures   int                       // of channels that were read
	seen       map[sight]int             // how many requests there had been when a person was first shown an element
	said       map[talk][]*model.Request // messages that were accepted
	absent     []absence
	redraws    redraws
	read       map[reading]int // how long the texts were that people were shown, in characters
	indexes    int             // compared
	watched    int             // pictures compared that were watched
	moments    int             // samples at which both were, with what had changed since the sample before
	sampled    time.Duration   // the last one
	whole, gap sim.Series
}

func New(b *model.History) *Checker {
	return &Checker{
		Builder: report.Builder{CheckerName: "convergence"}, History: b, boots: map[sim.HostID]time.Duration{}, applied: make([]time.Duration, len(b.Truth.Hosts)+1), seen: map[sight]int{}, said: map[talk][]*model.Request{}, redraws: redraws{views: map[sim.HostID][]*model.Request{}, due: map[sim.HostID][]unpainted{}}, read: map[reading]int{}, readouts: readouts{held: map[sim.HostID]*container.Bitset{}, edits: map[model.PropertyRef][]*model.Operation{}, kept: map[string]int{}}, bundles: bundles{held: map[holder]*container.Bitset{}, unsure: map[sim.HostID]bool{}}, judged: map[decode.Key]bool{}, reported: map[decode.Key]bool{},
		causality: causality{latest: map[holder]saving{}},
		whole:     sim.Series{Name: "replicas that hold every known operation", Unit: "%"},
		gap:       sim.Series{Name: "operations missing per replica", Unit: ""},
	}
}

// Name implements sim.Checker.
func (c *Checker) Name() string { return c.CheckerName }

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds { return c.History.WantedEvents() }

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	c.Record(e)
	switch e.Kind {
	case sim.OnCrash:
		c.paints(e.Host, nil, e.Key.At)
	case sim.OnBoot:
		delete(c.readouts.held, e.Host)
		c.boots[e.Host] = e.Key.At
		c.bundles.boots(c.Truth, e.Host)
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteApplied:
			o := c.LastNotedOp
			c.applied[e.Host] = e.Key.At
			c.awaits(e.Host, o, e.Key.At)
			c.readouts.takes(e.Host, o)
			c.bundles.takes(e.Host, o)
			c.admits(e, o)
		case step.NoteSaved:
			c.saves(e, c.Ops[n.Op])
		case step.NoteAuthored:
			if o := c.Ops[n.Op]; o != nil {
				if q := c.History.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]; q != nil && (q.Kind == "mark_text" || q.Kind == "list_insert" || q.Kind == "list_move") {
					c.readsOut(q, q.Body, o, e.Key.At)
				}
				c.readouts.fresh = append(c.readouts.fresh, o)
				if wall := time.Duration(o.Header.Wall) * time.Millisecond; o.Honest && (e.Now.Wall-wall).Abs() > time.Second { // it tells the time of the whole step
					c.Fail(e.Key.At, e.ID(), "operation %s (%s) says that it was written at %v, when the clock of host %d said %v", o, o.Kind, wall, o.Host, e.Now.Wall)
				}
				o.OpsKnown = c.bundles.count(o.Host, decode.ToKey(o.Header.Space))
			}
		}
	case sim.OnReply:
		c.shown(e, e.Effect.(*step.Reply))
	}
}

// Sample implements sim.Checker.
func (c *Checker) Sample(at time.Duration, v sim.View) {
	s := c.TakeSnapshot(at, v, false)
	c.compare(s, v, foldBudget)
	c.someViews(s, v)
}

// compare judges every answer of a snapshot.
func (c *Checker) compare(s *model.Snapshot, v sim.View, budget int) {
	c.progress(s)
	for i := range s.Replicas {
		k := s.Replicas[(i+c.turn)%len(s.Replicas)]
		if k.Set == nil {
			continue
		}
		c.Checked++
		c.inside(s.At, k)
		c.frontiers(s.At, k, v)
		if void, ok := c.voids(s.At, k, v); ok {
			c.state(s.At, k, v, void, &budget)
		}
	}
	c.turn += 97 // another host is first at each sample, so that the budget meets all in turn
}

// inside judges what a set holds: whole operations, whole causes, honest signatures, nothing that nobody asked for.
func (c *Checker) inside(at time.Duration, k model.Replica) {
	for i := range k.Set.Invalid {
		switch b := &k.Set.Invalid[i]; {
		case c.reported[b.ID]:
		case b.Reason == step.RefuseMalformed || b.Reason == step.RefuseSignature || b.Reason == "missing" || b.Reason == "gap":
			c.reported[b.ID] = true
			c.Fail(at, "", "host %d holds operation %s, which is no valid operation: %s: %s", k.Host, decode.ShortID(b.ID), b.Reason, b.Detail)
		default:
			c.reported[b.ID] = true
			if why := c.origin(b.Op); why != "" {
				c.Fail(at, "", "host %d holds operation %s (%s), which was invented: %s", k.Host, b.Op, b.Op.Kind, why)
			}
		}
	}
	if k.Set.Traced {
		return
	}
	k.Set.Traced = true
	for _, o := range k.Set.Ops {
		if c.judged[o.ID] {
			continue
		}
		c.judged[o.ID] = true
		if why := c.origin(o); why != "" {
			c.Fail(at, "", "host %d holds operation %s (%s), which was invented: %s", k.Host, o, o.Kind, why)
		}
	}
}

// origin says what is wrong with where an operation comes from, or nothing.
func (c *Checker) origin(o *model.Operation) string {
	if o.Space == nil || o.ID == o.Space.Genesis {
		return ""
	}
	if o.RefuseReason == step.RefuseCause {
		return "it rests on what no host may admit" // and whose it is follows from that
	}
	honest, known := c.Identities[o.Author]
	if !known && len(o.Space.Grants[o.Author]) == 0 && !o.Space.HasScopedGrant(o.Author) { // else a liar made her up, and gave her a role
		return "its identity " + decode.ShortID(o.Author) + " is nobody's"
	}
	if !honest {
		return ""
	}
	if !o.Honest {
		return "no honest host signed it for its identity"
	}
	if model.SchemaOf(o.Kind) > truth.SchemaIn(c.Truth.Host(o.Host), o.Life) {
		return fmt.Sprintf("host %d signed it, whose kernel does not know %s", o.Host, o.Kind)
	}
	switch o.Kind {
	case "compute.result", "compute.accept", "compute.extend":
		return "" // made by the node for a task, not for a request
	}
	if c.IsPlacementUpkeep(o) || o.KeyShare != nil || o.Kind == model.TimeKind {
		return "" // the node's own doing, which others judge
	}
	r := c.History.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]
	if r == nil && o.Kind == "compute.offer" {
		r = c.lastWord(o) // which a host may say again
	}
	if r == nil {
		return fmt.Sprintf("host %d was not asked for it (request %d)", o.Host, o.Request)
	}
	c.asked++
	if why := requestMismatch(c.History, r, o); why != "" {
		return fmt.Sprintf("request %d (%s) asked for something else: %s", r.ID, r.Kind, why)
	}
	return ""
}

// lastWord is what the user had last said about consent in its space when her host signed an offer; nil if nothing.
func (c *Checker) lastWord(o *model.Operation) *model.Request {
	for _, r := range slices.Backward(c.Requests) {
		if r.Kind == "consent" && r.Host == o.Host && r.Space == o.Space.ID && r.At < o.At {
			return r
		}
	}
	return nil
}

// frontiers compares heads with those that follow from the set.
func (c *Checker) frontiers(at time.Duration, k model.Replica, v sim.View) {
	heads, ok := model.InspectSpace(v, k.Host, step.InspectHeads, k.Space.ID)
	if want := k.Set.Frontier(); len(k.Set.Invalid) == 0 && (!ok || !bytes.Equal(heads, want)) {
		c.Fail(at, "", "host %d shows %d heads of space %s; its %d operations have %d, and these are others", k.Host, len(heads)/32, decode.ShortID(k.Space.ID), k.Set.Size(), len(want)/32)
	}
}

// voids compares what hosts with equal sets hold void. Whether they are right is for policy to say.
func (c *Checker) voids(at time.Duration, k model.Replica, v sim.View) ([]byte, bool) {
	void, ok := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
	if !ok || len(void)%32 != 0 {
		c.Fail(at, "", "host %d does not say which operations of space %s are void", k.Host, decode.ShortID(k.Space.ID))
		return nil, false
	}
	return void, true
}

// state compares a host's state with the specs' fold and with the first host of the same set. A set that is held by one
// host alone and not folded has nothing to be compared with, and is not asked for.
func (c *Checker) state(at time.Duration, k model.Replica, v sim.View, void []byte, budget *int) {
	if len(k.Set.Invalid) > 0 {
		return
	}
	s := k.Set.StateOf(k.Schema, void, c.UnreadableEpochs(k.Set, c.SignedIn[k.Host])...)
	if s.Want == nil && *budget >= len(k.Set.Ops) {
		*budget -= len(k.Set.Ops)
		c.sets++
		c.folded += len(k.Set.Ops)
		if err := k.Set.Fold(s); err != nil {
			c.Fail(at, "", "space %s at host %d: %v", decode.ShortID(k.Space.ID), k.Host, err)
			return
		}
	}
	if s.Want == nil && k.Set.Holders < 2 {
		return
	}
	got, ok := model.InspectSpace(v, k.Host, step.InspectState, k.Space.ID)
	if !ok {
		c.Fail(at, "", "host %d shows no state of space %s", k.Host, decode.ShortID(k.Space.ID))
		return
	}
	c.compared++
	if s.FirstHost == 0 {
		s.Got, s.FirstHost = bytes.Clone(got), k.Host
	}
	switch {
	case s.Want != nil && !bytes.Equal(got, s.Want):
		c.Fail(at, "", "host %d shows another state of space %s than its %d operations mean: %s", k.Host, decode.ShortID(k.Space.ID), k.Set.Size(), report.Diff(s.Want, got))
	case !bytes.Equal(got, s.Got):
		c.Fail(at, "", "hosts %d and %d hold the same %d operations of space %s and show different state: %s", s.FirstHost, k.Host, k.Set.Size(), decode.ShortID(k.Space.ID), report.Diff(s.Got, got))
	}
}

// progress adds a point to the series of the report.
func (c *Checker) progress(s *model.Snapshot) {
	whole, missing, n := 0, 0, 0
	union := c.HonestUnion(s)
	for i := range s.Replicas {
		if k := &s.Replicas[i]; k.Set != nil {
			n++
			gap := union[k.Space.Number].Count() - len(k.Set.Ops)
			missing += gap
			if gap == 0 {
				whole++
			}
		}
	}
	if n == 0 {
		return
	}
	c.whole.At, c.whole.Y = append(c.whole.At, s.At), append(c.whole.Y, report.Percent(whole, n))
	c.gap.At, c.gap.Y = append(c.gap.At, s.At), append(c.gap.Y, float64(missing)/float64(n))
}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	end.View = model.ReadOnce(end.View)
	s := c.TakeSnapshot(end.At, end.View, true)
	c.compare(s, end.View, math.MaxInt)
	c.named()
	c.removals()
	c.readOut()
	stable := c.stabilized()
	c.inquired()
	c.unreacted()
	c.typed()
	c.sensible(end)
	if end.Cut == "" {
		c.equal(s, end)
		c.acknowledged(s, end)
		c.unknownKinds(s, end)
		c.texts(s, end)
		c.views(s, end)
	}
	ops := len(c.judged)
	c.Metric("operations that name what they know", float64(c.naming.looked), "")
	c.Metric("operations that follow all that was known", float64(c.naming.whole), "")
	c.Metric("edits of a named version", float64(c.naming.version), "")
	c.Metric("removals compared with what their hosts knew", float64(c.taken), "")
	c.Metric("properties shown as their hosts had them", float64(c.readouts.judged), "")
	c.Metric("files of spaces compared", float64(c.bundles.judged), "")
	c.Metric("counts of stable operations proven", float64(stable), "")
	c.Metric("queries answered as their hosts had it", float64(c.answered), "")
	c.Metric("edits that stand where they were typed", float64(c.typing.placed), "")
	c.Metric("states compared", float64(c.compared), "")
	c.Metric("indexes compared", float64(c.indexes), "")
	c.Metric("watched pictures compared", float64(c.watched), "")
	c.Metric("moments at which changed views were compared", float64(c.moments), "")
	c.Metric("operations taken in after their causes", float64(c.causality.admitted), "")
	c.Metric("own operations later than all before", float64(c.causality.later), "")
	c.Metric("own operations unaware of an earlier one", float64(c.causality.excused), "")
	c.Metric("sets folded", float64(c.sets), "")
	c.Metric("operations folded", float64(c.folded), "")
	c.Metric("operations seen", float64(ops), "")
	c.Metric("operations of honest requests", float64(c.asked), "")
	c.Metric("unknown operations compared", float64(c.kept), "")
	c.Series = append(c.Series, c.whole, c.gap)
	return c.Build(end, report.Counts(c.Checked, "replicas looked at", c.compared, "states compared", c.sets, "sets folded by the specs", ops, "operations", c.kept, "of them kept unknown",
		c.indexes+c.watched, "views rebuilt", c.moments, "moments at which watched ones had changed"))
}

// named judges causality in what operations say, causes before effects.
func (c *Checker) named() {
	for _, s := range c.Spaces {
		for _, o := range s.Ops {
			if !o.Honest {
				continue
			}
			if x := c.naming.check(c.History, o); x != nil {
				c.Fail(o.At, "", "operation %s (%s) of host %d names operation %s, which is not in its causal past, or not in the version that it edits", o, o.Kind, o.Host, decode.ShortID(*x))
			}
			if n := c.naming.forgets(c.History, o); n > 0 {
				c.Fail(o.At, "", "operation %s (%s) of host %d does not follow %d of the %d operations that its host held", o, o.Kind, o.Host, n, o.OpsKnown)
			}
		}
	}
}
