// Package convergence checks that replicas converge to the state that their operations specify, and that replies and
// views agree with that state.
//
// Samples compare whole states rather than hashes: most of their cost is encoding the changed elements, which an exact
// hash needs too.
package convergence

import (
	"math"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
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
	History *model.History
	props   properties
	excuses excuses
	catalog *apps.Catalog
	oracles []apps.Oracle // in the order of catalog.Apps

	projections []*apps.ProjectionOracle // likewise; nil for the applications that are not declared as projections
	appSamples  map[string]*appSample    // by kind of request
	roles       roleFreshness
	patches     viewPatches

	subscriber   *hostState // the last whose subscriptions were checked
	subscriberAt time.Duration

	bootedAt      map[sim.HostID]time.Duration
	lastAppliedAt []time.Duration // by host
	lastPayloadAt []time.Duration // by host: when an operation last gained or lost a payload
	recent        [][]recentOp    // by host
	wallOffset    []time.Duration // by host: its wall clock minus the simulated time, at its last event
	crashes       []crash
	lastSampleAt  time.Duration
	rotation      int              // which replica comes first at the next sample
	closureBuffer container.Bitset // see closure

	validChecked   container.Bitset    // valid operations whose origin was checked, by number
	invalidChecked map[decode.Key]bool // invalid ones that were checked
	latestSaved    map[replicaID]savedOp
	stability      []stabilityClaim
	reads          propertyReads
	queries        querySample
	later          laterWins
	shown          *apps.Shown

	count                         counters
	completeSeries, missingSeries sim.Series
}

// replicaID names one host's copy of a space.
type replicaID struct {
	host  sim.HostID
	space decode.Key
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
	bundles                 int

	indexes, subscriptions int
	subscriptionSamples    int // samples at which a subscription of a changed replica was compared
}

// New returns a convergence checker that reads the shared history and runs the oracles of the catalog.
func New(h *model.History, catalog *apps.Catalog) *Checker {
	c := &Checker{
		Builder:        report.Builder{CheckerName: "convergence"},
		History:        h,
		bootedAt:       map[sim.HostID]time.Duration{},
		wallOffset:     make([]time.Duration, len(h.Truth.Hosts)+1),
		lastAppliedAt:  make([]time.Duration, len(h.Truth.Hosts)+1),
		lastPayloadAt:  make([]time.Duration, len(h.Truth.Hosts)+1),
		recent:         make([][]recentOp, len(h.Truth.Hosts)+1),
		invalidChecked: map[decode.Key]bool{},
		latestSaved:    map[replicaID]savedOp{},
		reads:          propertyReads{editCounts: map[model.PropertyRef]int{}, samplers: map[accessClass]*container.Sampler{}},
		shown:          apps.NewShown(h),
		later:          newLaterWins(),
		catalog:        catalog,
		appSamples:     map[string]*appSample{},
		completeSeries: sim.Series{Name: "replicas that hold every known operation", Unit: "%"},
		missingSeries:  sim.Series{Name: "operations missing per replica", Unit: ""},
	}
	c.props = report.Declare(&c.Builder, func(t *report.Table) properties {
		c.excuses = declareExcuses(t)
		own := declareProperties(t, c.excuses)
		c.startOracles(t)
		return own
	})
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds {
	return c.History.WantedEvents() | sim.OnRun | sim.OnJobDone | sim.OnSend | sim.OnCommit
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	if e.Kind == sim.OnSend {
		c.onSend(e)
		return
	}
	if e.Kind == sim.OnCommit {
		c.onCommit(e)
		return
	}
	c.History.Record(e)
	if e.Now.Wall != 0 {
		c.wallOffset[e.Host] = e.Now.Wall - e.Key.At
	}
	switch e.Kind {
	case sim.OnCrash:
		c.onCrash(e)
	case sim.OnBoot:
		c.bootedAt[e.Host] = e.Key.At
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NotePayloads:
			c.lastPayloadAt[e.Host] = e.Key.At
			c.recordPayloads(e, c.History.LastNotedOp)
		case step.NoteApplied:
			o := c.History.LastNotedOp
			c.lastAppliedAt[e.Host] = e.Key.At
			c.recordRecent(e, o)
			c.onApplied(e, o)
			c.recordPossibleRoleChange(e, n.Op, o)
			c.checkCausalOrder(e, o)
		case step.NoteSaved:
			c.checkMonotonicClock(e, c.History.Ops[n.Op])
		case step.NoteAuthored:
			if o := c.History.Ops[n.Op]; o != nil {
				c.onAuthored(e, o)
			}
		}
	case sim.OnRun:
		c.onJob(e, e.Effect.(*step.Run).ID)
	case sim.OnJobDone:
		c.onJob(e, e.Input.(*step.JobDone).ID)
	case sim.OnReply:
		c.onReply(e, e.Effect.(*step.Reply))
		c.recordMessages(e, e.Effect.(*step.Reply))
	}
}

// Sample implements sim.Checker.
func (c *Checker) Sample(at time.Duration, v sim.View) {
	s := c.History.TakeSnapshot(at, v, false)
	c.checkReplicas(s, v, foldBudget)
	c.checkSampledViews(s, v)
}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	end.View = model.ReadOnce(end.View)
	s := c.History.TakeSnapshot(end.At, end.View, true)
	c.checkReplicas(s, end.View, math.MaxInt)
	c.checkCausalPasts()
	c.checkRemovals()
	c.checkPropertyAccesses()
	stable := c.checkStability()
	c.checkQueryResults()
	c.checkLaterWins()
	c.checkAppSamples()
	c.patches.finish(end, &c.excuses)
	c.checkRoleFreshness(end)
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
		n.setsFolded, "reference states computed", c.validChecked.Count(), "operations",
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
		{"operations seen", c.validChecked.Count()},
		{"operations of honest requests", n.requestedOps},
		{"unknown operations compared", n.unknownKindsCompared},
	} {
		c.Metric(m.name, float64(m.value), "")
	}
	c.Series = append(c.Series, c.completeSeries, c.missingSeries)
}
