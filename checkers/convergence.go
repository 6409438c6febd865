package checkers

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// foldBudget bounds the operations that are folded by the specs at one sample, so that a sample at which every host holds
// another set does not cost the run. At the end there is no bound.
const foldBudget = 5000

// convergence judges that state is a function of the operations, and that honest hosts come to hold the same ones: equal
// sets answer byte-identical state, void and heads, state is the specs' fold, nothing acknowledged is missing, nothing is
// invented (VM-5, VER-4; I1, I2, I5, I6, I8, I12, I26).
type convergence struct {
	tally
	*book
	naming     naming
	turn       int
	boots      map[sim.HostID]time.Duration
	applied    []time.Duration // when a host last took an operation in
	judged     map[key]bool    // operations of which the origin was looked at
	reported   map[key]bool    // what does not belong in a set, once told
	sets       int             // distinct (set, schema) folded
	folded     int             // operations folded
	compared   int             // states compared
	kept       int             // bytes of operations compared at hosts that do not know their kind
	asked      int             // honest requests behind operations
	taken      int             // values taken out of sets
	causality  causality
	typing     typing
	readouts   readouts
	bundles    bundles
	stables    []stability
	inquiries  []inquiry
	inquirers  int                 // answers that could have been kept
	thinned    int                 // how often every other one was dropped
	answered   int                 // of them that were judged
	pictures   int                 // of channels that were read
	seen       map[sight]int       // how many requests there had been when a person was first shown an element
	said       map[talk][]*request // messages that were accepted
	absent     []absence
	redraws    redraws
	read       map[reading]int // how long the texts were that people were shown, in characters
	indexes    int             // compared
	watched    int             // pictures compared that were watched
	moments    int             // samples at which both were, with what had changed since the sample before
	sampled    time.Duration   // the last one
	whole, gap sim.Series
}

func newConvergence(b *book) *convergence {
	return &convergence{
		tally: tally{name: "convergence"}, book: b, boots: map[sim.HostID]time.Duration{}, applied: make([]time.Duration, len(b.truth.Hosts)+1), seen: map[sight]int{}, said: map[talk][]*request{}, redraws: redraws{views: map[sim.HostID][]*request{}, due: map[sim.HostID][]unpainted{}}, read: map[reading]int{}, readouts: readouts{held: map[sim.HostID]*bitset{}, edits: map[property][]*operation{}, kept: map[string]int{}}, bundles: bundles{held: map[holder]*bitset{}, unsure: map[sim.HostID]bool{}}, judged: map[key]bool{}, reported: map[key]bool{},
		causality: causality{latest: map[holder]saving{}},
		whole:     sim.Series{Name: "replicas that hold every known operation", Unit: "%"},
		gap:       sim.Series{Name: "operations missing per replica", Unit: ""},
	}
}

// Name implements sim.Checker.
func (c *convergence) Name() string { return c.name }

// Wants implements sim.Checker.
func (c *convergence) Wants() sim.Kinds { return c.book.wants() }

// Observe implements sim.Checker.
func (c *convergence) Observe(e *sim.Event) {
	c.observe(e)
	switch e.Kind {
	case sim.OnCrash:
		c.paints(e.Host, nil, e.Key.At)
	case sim.OnBoot:
		delete(c.readouts.held, e.Host)
		c.boots[e.Host] = e.Key.At
		c.bundles.boots(c.truth, e.Host)
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteApplied:
			o := c.noted
			c.applied[e.Host] = e.Key.At
			c.awaits(e.Host, o, e.Key.At)
			c.readouts.takes(e.Host, o)
			c.bundles.takes(e.Host, o)
			c.admits(e, o)
		case step.NoteSaved:
			c.saves(e, c.ops[n.Op])
		case step.NoteAuthored:
			if o := c.ops[n.Op]; o != nil {
				if q := c.book.asked[asking{o.host, o.request}]; q != nil && (q.do == "mark_text" || q.do == "list_insert" || q.do == "list_move") {
					c.readsOut(q, q.body, o, e.Key.At)
				}
				c.readouts.fresh = append(c.readouts.fresh, o)
				if wall := time.Duration(o.head.Wall) * time.Millisecond; o.honest && (e.Now.Wall-wall).Abs() > time.Second { // it tells the time of the whole step
					c.fail(e.Key.At, e.ID(), "operation %s (%s) says that it was written at %v, when the clock of host %d said %v", o, o.kind, wall, o.host, e.Now.Wall)
				}
				o.knew = c.bundles.count(o.host, array(o.head.Space))
			}
		}
	case sim.OnReply:
		c.shown(e, e.Effect.(*step.Reply))
	}
}

// Sample implements sim.Checker.
func (c *convergence) Sample(at time.Duration, v sim.View) {
	s := c.look(at, v, false)
	c.compare(s, v, foldBudget)
	c.someViews(s, v)
}

// compare judges every answer of a snapshot.
func (c *convergence) compare(s *snapshot, v sim.View, budget int) {
	c.progress(s)
	for i := range s.hold {
		k := s.hold[(i+c.turn)%len(s.hold)]
		if k.set == nil {
			continue
		}
		c.checked++
		c.inside(s.at, k)
		c.frontiers(s.at, k, v)
		if void, ok := c.voids(s.at, k, v); ok {
			c.state(s.at, k, v, void, &budget)
		}
	}
	c.turn += 97 // another host is first at each sample, so that the budget meets all in turn
}

// inside judges what a set holds: whole operations, whole causes, honest signatures, nothing that nobody asked for.
func (c *convergence) inside(at time.Duration, k holding) {
	for i := range k.set.bad {
		switch b := &k.set.bad[i]; {
		case c.reported[b.id]:
		case b.reason == step.RefuseMalformed || b.reason == step.RefuseSignature || b.reason == "missing" || b.reason == "gap":
			c.reported[b.id] = true
			c.fail(at, "", "host %d holds operation %s, which is no valid operation: %s: %s", k.host, short(b.id), b.reason, b.detail)
		default:
			c.reported[b.id] = true
			if why := c.origin(b.op); why != "" {
				c.fail(at, "", "host %d holds operation %s (%s), which was invented: %s", k.host, b.op, b.op.kind, why)
			}
		}
	}
	if k.set.traced {
		return
	}
	k.set.traced = true
	for _, o := range k.set.ops {
		if c.judged[o.id] {
			continue
		}
		c.judged[o.id] = true
		if why := c.origin(o); why != "" {
			c.fail(at, "", "host %d holds operation %s (%s), which was invented: %s", k.host, o, o.kind, why)
		}
	}
}

// origin says what is wrong with where an operation comes from, or nothing.
func (c *convergence) origin(o *operation) string {
	if o.space == nil || o.id == o.space.genesis {
		return ""
	}
	if o.reason == step.RefuseCause {
		return "it rests on what no host may admit" // and whose it is follows from that
	}
	honest, known := c.people[o.author]
	if !known && len(o.space.grants[o.author]) == 0 && !o.space.passed(o.author) { // else a liar made her up, and gave her a role
		return "its identity " + short(o.author) + " is nobody's"
	}
	if !honest {
		return ""
	}
	if !o.honest {
		return "no honest host signed it for its identity"
	}
	if schemaOf(o.kind) > c.truth.host(o.host).schemaIn(o.life) {
		return fmt.Sprintf("host %d signed it, whose kernel does not know %s", o.host, o.kind)
	}
	switch o.kind {
	case "compute.result", "compute.accept", "compute.extend":
		return "" // made by the node for a task, not for a request
	}
	if c.upkeep(o) || o.share != nil || o.kind == timeKind {
		return "" // the node's own doing, which others judge
	}
	r := c.book.asked[asking{o.host, o.request}]
	if r == nil && o.kind == "compute.offer" {
		r = c.lastWord(o) // which a host may say again
	}
	if r == nil {
		return fmt.Sprintf("host %d was not asked for it (request %d)", o.host, o.request)
	}
	c.asked++
	if why := c.misheard(r, o); why != "" {
		return fmt.Sprintf("request %d (%s) asked for something else: %s", r.id, r.do, why)
	}
	return ""
}

// lastWord is what the user had last said about consent in its space when her host signed an offer; nil if nothing.
func (c *convergence) lastWord(o *operation) *request {
	for _, r := range slices.Backward(c.order) {
		if r.do == "consent" && r.host == o.host && r.space == o.space.id && r.at < o.at {
			return r
		}
	}
	return nil
}

// frontiers compares heads with those that follow from the set.
func (c *convergence) frontiers(at time.Duration, k holding, v sim.View) {
	heads, ok := answer(v, k.host, step.InspectHeads, k.space.id)
	if want := k.set.frontier(); len(k.set.bad) == 0 && (!ok || !bytes.Equal(heads, want)) {
		c.fail(at, "", "host %d shows %d heads of space %s; its %d operations have %d, and these are others", k.host, len(heads)/32, short(k.space.id), k.set.size(), len(want)/32)
	}
}

// voids compares what hosts with equal sets hold void. Whether they are right is for policy to say.
func (c *convergence) voids(at time.Duration, k holding, v sim.View) ([]byte, bool) {
	void, ok := answer(v, k.host, step.InspectVoid, k.space.id)
	if !ok || len(void)%32 != 0 {
		c.fail(at, "", "host %d does not say which operations of space %s are void", k.host, short(k.space.id))
		return nil, false
	}
	return void, true
}

// state compares a host's state with the specs' fold and with the first host of the same set. A set that is held by one
// host alone and not folded has nothing to be compared with, and is not asked for.
func (c *convergence) state(at time.Duration, k holding, v sim.View, void []byte, budget *int) {
	if len(k.set.bad) > 0 {
		return
	}
	s := k.set.stateOf(k.schema, void, c.unread(k.set, c.signedIn[k.host])...)
	if s.want == nil && *budget >= len(k.set.ops) {
		*budget -= len(k.set.ops)
		c.sets++
		c.folded += len(k.set.ops)
		if err := k.set.fold(s); err != nil {
			c.fail(at, "", "space %s at host %d: %v", short(k.space.id), k.host, err)
			return
		}
	}
	if s.want == nil && k.set.holders < 2 {
		return
	}
	got, ok := answer(v, k.host, step.InspectState, k.space.id)
	if !ok {
		c.fail(at, "", "host %d shows no state of space %s", k.host, short(k.space.id))
		return
	}
	c.compared++
	if s.teller == 0 {
		s.got, s.teller = bytes.Clone(got), k.host
	}
	switch {
	case s.want != nil && !bytes.Equal(got, s.want):
		c.fail(at, "", "host %d shows another state of space %s than its %d operations mean: %s", k.host, short(k.space.id), k.set.size(), differ(s.want, got))
	case !bytes.Equal(got, s.got):
		c.fail(at, "", "hosts %d and %d hold the same %d operations of space %s and show different state: %s", s.teller, k.host, k.set.size(), short(k.space.id), differ(s.got, got))
	}
}

// differ says where two states part.
func differ(want, got []byte) string {
	i := 0
	for i < len(want) && i < len(got) && want[i] == got[i] {
		i++
	}
	return fmt.Sprintf("%d and %d bytes, the first difference at byte %d", len(want), len(got), i)
}

// progress adds a point to the series of the report.
func (c *convergence) progress(s *snapshot) {
	whole, missing, n := 0, 0, 0
	union := c.union(s)
	for i := range s.hold {
		if k := &s.hold[i]; k.set != nil {
			n++
			gap := union[k.space.number].count() - len(k.set.ops)
			missing += gap
			if gap == 0 {
				whole++
			}
		}
	}
	if n == 0 {
		return
	}
	c.whole.At, c.whole.Y = append(c.whole.At, s.at), append(c.whole.Y, share(whole, n))
	c.gap.At, c.gap.Y = append(c.gap.At, s.at), append(c.gap.Y, float64(missing)/float64(n))
}

// union is everything that the honest hosts hold together, by space and index.
func (b *book) union(s *snapshot) []bitset {
	all := make([]bitset, len(b.spaces))
	seen := map[*set]bool{}
	for i := range s.hold {
		if k := &s.hold[i]; k.set != nil && !seen[k.set] {
			seen[k.set] = true
			all[k.space.number] = all[k.space.number].union(k.set.members)
		}
	}
	return all
}

// Verdict implements sim.Checker.
func (c *convergence) Verdict(end sim.End) sim.Verdict {
	end.View = readOnce(end.View)
	s := c.look(end.At, end.View, true)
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
	c.metric("operations that name what they know", float64(c.naming.looked), "")
	c.metric("operations that follow all that was known", float64(c.naming.whole), "")
	c.metric("edits of a named version", float64(c.naming.version), "")
	c.metric("removals compared with what their hosts knew", float64(c.taken), "")
	c.metric("properties shown as their hosts had them", float64(c.readouts.judged), "")
	c.metric("files of spaces compared", float64(c.bundles.judged), "")
	c.metric("counts of stable operations proven", float64(stable), "")
	c.metric("queries answered as their hosts had it", float64(c.answered), "")
	c.metric("edits that stand where they were typed", float64(c.typing.placed), "")
	c.metric("states compared", float64(c.compared), "")
	c.metric("indexes compared", float64(c.indexes), "")
	c.metric("watched pictures compared", float64(c.watched), "")
	c.metric("moments at which changed views were compared", float64(c.moments), "")
	c.metric("operations taken in after their causes", float64(c.causality.admitted), "")
	c.metric("own operations later than all before", float64(c.causality.later), "")
	c.metric("own operations unaware of an earlier one", float64(c.causality.excused), "")
	c.metric("sets folded", float64(c.sets), "")
	c.metric("operations folded", float64(c.folded), "")
	c.metric("operations seen", float64(ops), "")
	c.metric("operations of honest requests", float64(c.asked), "")
	c.metric("unknown operations compared", float64(c.kept), "")
	c.series = append(c.series, c.whole, c.gap)
	return c.verdict(end, counts(c.checked, "replicas looked at", c.compared, "states compared", c.sets, "sets folded by the specs", ops, "operations", c.kept, "of them kept unknown",
		c.indexes+c.watched, "views rebuilt", c.moments, "moments at which watched ones had changed"))
}

// named judges causality in what operations say, causes before effects.
func (c *convergence) named() {
	for _, s := range c.spaces {
		for _, o := range s.ops {
			if !o.honest {
				continue
			}
			if x := c.naming.check(c.book, o); x != nil {
				c.fail(o.at, "", "operation %s (%s) of host %d names operation %s, which is not in its causal past, or not in the version that it edits", o, o.kind, o.host, short(*x))
			}
			if n := c.naming.forgets(c.book, o); n > 0 {
				c.fail(o.at, "", "operation %s (%s) of host %d does not follow %d of the %d operations that its host held", o, o.kind, o.host, n, o.knew)
			}
		}
	}
}
