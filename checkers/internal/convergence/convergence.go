// Package convergence checks that replicas converge to the state that their operations specify, and that replies and
// views agree with that state.
package convergence

import (
	"math"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker verifies that state is a function of the operations and that honest hosts come to store the same ones, that
// operations respect causality and say what was requested, and that clients read that state (VM-5, VER-4; I1, I2, I5,
// I6, I8, I12, I26). See declareProperties for the list.
type Checker struct {
	report.Builder
	*model.History
	props properties

	bootedAt      map[sim.HostID]time.Duration
	lastAppliedAt []time.Duration // by host
	lastSampleAt  time.Duration
	rotation      int // which replica comes first at the next sample
	applied       appliedOps
	past          causalPast

	validChecked   map[decode.Key]bool // valid operations whose origin was checked
	invalidChecked map[decode.Key]bool // invalid ones that were checked
	latestSaved    map[replicaID]savedOp
	stability      []stabilityClaim
	reads          propertyReads
	queries        querySample
	freshness      viewFreshness

	// What clients wrote and read, for read-your-writes and for the preconditions of their later requests.
	sentMessages  map[channelSession][]*model.Request
	missingWrites []missingWrite
	firstShown    map[shownElement]int // the number of requests so far when a client was first shown the element
	textLengths   map[shownText]int    // in characters

	count                         counters
	completeSeries, missingSeries sim.Series
}

// counters feed the checker's metrics and sampling caps.
type counters struct {
	setsFolded, opsFolded, statesCompared int // a set is folded once per schema and set of invalidated operations
	unknownKindsCompared                  int
	requestedOps                          int // honest operations that a request is behind
	removals                              int // of values, and denied removals of reactions

	appliedInOrder, clockAdvanced, clockExcused int
	referringOps, versionedEdits                int // operations that refer to another; of those, edits of a named version
	parentsChecked                              int

	textEdits, textEditWork int // see maxTextEditWork
	propertyReads, queries  int
	bundles, chatViews      int

	indexes, subscriptions int
	subscriptionSamples    int // samples at which a subscription of a changed replica was compared
}

// New returns a convergence checker that reads the shared history.
func New(h *model.History) *Checker {
	c := &Checker{
		Builder:        report.Builder{CheckerName: "convergence"},
		History:        h,
		bootedAt:       map[sim.HostID]time.Duration{},
		lastAppliedAt:  make([]time.Duration, len(h.Truth.Hosts)+1),
		applied:        newAppliedOps(),
		validChecked:   map[decode.Key]bool{},
		invalidChecked: map[decode.Key]bool{},
		latestSaved:    map[replicaID]savedOp{},
		reads:          propertyReads{edits: map[model.PropertyRef][]*model.Operation{}, keptByKind: map[string]int{}},
		freshness:      viewFreshness{views: map[sim.HostID][]*model.Request{}, pending: map[sim.HostID][]pendingRefresh{}},
		sentMessages:   map[channelSession][]*model.Request{},
		firstShown:     map[shownElement]int{},
		textLengths:    map[shownText]int{},
		completeSeries: sim.Series{Name: "replicas that hold every known operation", Unit: "%"},
		missingSeries:  sim.Series{Name: "operations missing per replica", Unit: ""},
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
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
		c.recordRefresh(e.Host, nil, e.Key.At)
	case sim.OnBoot:
		c.bootedAt[e.Host] = e.Key.At
		c.applied.reset(c.Truth, e.Host)
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteApplied:
			o := c.LastNotedOp
			c.lastAppliedAt[e.Host] = e.Key.At
			c.expectRefresh(e.Host, o, e.Key.At)
			c.applied.add(e.Host, o)
			c.checkCausalOrder(e, o)
		case step.NoteSaved:
			c.checkMonotonicClock(e, c.Ops[n.Op])
		case step.NoteAuthored:
			if o := c.Ops[n.Op]; o != nil {
				c.onAuthored(e, o)
			}
		}
	case sim.OnReply:
		c.onReply(e, e.Effect.(*step.Reply))
	}
}

// onAuthored records an operation that a host has just signed.
func (c *Checker) onAuthored(e *sim.Event, o *model.Operation) {
	if r := c.requestOf(o); r != nil && (r.Kind == "mark_text" || r.Kind == "list_insert" || r.Kind == "list_move") {
		c.recordPropertyAccess(r, r.Body, o, e.Key.At)
	}
	c.reads.unindexed = append(c.reads.unindexed, o)
	c.checkTimestamp(e, o)
	o.OpsKnown = c.applied.count(o.Host, decode.ToKey(o.Header.Space))
}

// onReply hands a reply to the checks for its kind of request.
func (c *Checker) onReply(e *sim.Event, reply *step.Reply) {
	r, at := c.RequestByID[model.RequestID{Host: e.Host, ID: reply.Request}], e.Key.At
	if r == nil {
		return
	}
	if r.LastView != nil && r.Latest == 0 {
		c.recordRefresh(e.Host, r, at)
	}
	if r.Watched || r.WatchedUntilEnd() {
		r.OpsKnown = c.applied.count(r.Host, r.Space)
	}
	switch {
	case reply.Status == step.Accepted:
		c.recordSentMessage(r)
	case reply.Status != step.Shown:
	case readsProperty(r.Kind):
		c.recordPropertyAccess(r, reply.Body, nil, at)
		if r.Kind == "view_text" {
			c.recordTextLength(r, reply.Body, at)
		}
	case r.Kind == "view_storage":
		c.checkOperationCount(r, reply.Body, at)
	case r.Kind == "export_space":
		c.checkExport(r, reply.Body, at)
	case r.Kind == "import_space":
		c.checkImport(r, at)
	case r.Kind == "find" || r.Kind == "query" || r.Kind == "list_channels":
		c.recordListedElements(r, reply.Body)
		if r.Kind == "query" {
			c.recordQueryResult(r, reply.Body, at)
		}
	case r.Kind == "view_chat":
		c.checkChatView(e, r, reply.Body)
	}
}

// requestOf returns the request for which an operation was signed, or nil.
func (c *Checker) requestOf(o *model.Operation) *model.Request {
	return c.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]
}

// onRequest starts a violation that concerns a request.
func onRequest(at time.Duration, r *model.Request) report.Violation {
	return report.At(at, r.Host).Event(r.Event).Request(r.ID)
}

// mayHaveInvalidated reports whether a revocation, an ended grant, a quota or a fork may have invalidated an operation
// of the space at any time in the run.
func mayHaveInvalidated(s *model.Space) bool { return s.MayHaveVoidOps() || len(s.ForkedSeqs) > 0 }

// Sample implements sim.Checker.
func (c *Checker) Sample(at time.Duration, v sim.View) {
	s := c.TakeSnapshot(at, v, false)
	c.checkReplicas(s, v, foldBudget)
	c.checkSampledViews(s, v)
}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	end.View = model.ReadOnce(end.View)
	s := c.TakeSnapshot(end.At, end.View, true)
	c.checkReplicas(s, end.View, math.MaxInt)
	c.checkCausalPasts()
	c.checkRemovals()
	c.checkPropertyAccesses()
	stable := c.checkStability()
	c.checkQueryResults()
	c.checkReactionRemovals()
	c.checkTextEdits()
	c.checkRequests(end)
	if end.Cut == "" {
		c.checkEqualSets(s, end)
		c.checkAcknowledged(s, end)
		c.checkUnknownKinds(s, end)
		c.checkTraceTexts(s, end)
		c.checkFinalViews(s, end)
	} else {
		c.skipFinalChecks(s)
	}
	c.addMetrics(stable)
	n := &c.count
	return c.Build(end, report.Counts(c.Checked, "replicas checked", n.statesCompared, "states compared",
		n.setsFolded, "reference states computed", len(c.validChecked), "operations",
		n.unknownKindsCompared, "copies of unknown kinds compared", n.indexes+n.subscriptions, "views rebuilt",
		n.subscriptionSamples, "samples with changed subscriptions"))
}

// addMetrics adds the counters and series to the verdict. Their names are released keys.
func (c *Checker) addMetrics(stableClaims int) {
	n := &c.count
	for _, m := range []struct {
		name  string
		value int
	}{
		{"operations that name what they know", n.referringOps},
		{"operations that follow all that was known", n.parentsChecked},
		{"edits of a named version", n.versionedEdits},
		{"removals compared with what their hosts knew", n.removals},
		{"properties shown as their hosts had them", n.propertyReads},
		{"files of spaces compared", n.bundles},
		{"counts of stable operations proven", stableClaims},
		{"queries answered as their hosts had it", n.queries},
		{"edits that stand where they were typed", n.textEdits},
		{"states compared", n.statesCompared},
		{"indexes compared", n.indexes},
		{"watched pictures compared", n.subscriptions},
		{"moments at which changed views were compared", n.subscriptionSamples},
		{"operations taken in after their causes", n.appliedInOrder},
		{"own operations later than all before", n.clockAdvanced},
		{"own operations unaware of an earlier one", n.clockExcused},
		{"sets folded", n.setsFolded},
		{"operations folded", n.opsFolded},
		{"operations seen", len(c.validChecked)},
		{"operations of honest requests", n.requestedOps},
		{"unknown operations compared", n.unknownKindsCompared},
	} {
		c.Metric(m.name, float64(m.value), "")
	}
	c.Series = append(c.Series, c.completeSeries, c.missingSeries)
}
