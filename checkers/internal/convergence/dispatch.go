package convergence

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// startOracles creates the oracle of each application, which declares its properties in the checker's table,
// with the application's name as their topic.
func (c *Checker) startOracles(t *report.Table) {
	c.oracles = make([]apps.Oracle, len(c.catalog.Apps))
	c.projections = make([]*apps.ProjectionOracle, len(c.catalog.Apps))
	common := t.Topic("all applications")
	shared := apps.DeclareSharedProperties(common)
	c.roles = newRoleFreshness(common, c.excuses)
	c.patches = newViewPatches(common, c.excuses)
	for i := range c.oracles {
		own := t.Topic(c.catalog.Apps[i].Name)
		if newOracle := c.catalog.Apps[i].NewOracle; newOracle != nil {
			c.oracles[i] = newOracle(apps.Env{History: c.History, Shown: c.shown, Removals: &c.count.removals, Metric: c.Metric, CaptureScene: c.captureScene}, own)
		}
		if p := c.catalog.Apps[i].Projection; p != nil {
			c.projections[i] = p.NewChecks(c.History, shared, c.catalog.Blocks, own)
			c.oracles[i].Subscriptions = c.projections[i].Views
		}
	}
}

// describe returns the description of a kind of request, which is empty for an unknown one.
func (c *Checker) describe(kind string) apps.Row {
	row, _ := c.catalog.Lookup(kind)
	return row
}

func (c *Checker) onCrash(e *sim.Event) {
	c.roles.close(e.Host, e.Key.At)
	if h := c.History.Truth.Host(e.Host); h.Honest {
		for _, space := range h.Spaces {
			c.crashes = append(c.crashes, crash{e.Key.At, e.Host, e.ID(), c.History.AppliedBy(e.Host, space).Numbers})
		}
	}
	for i := range c.oracles {
		if hook := c.oracles[i].OnCrash; hook != nil {
			hook(e.Host, e.Key.At)
		}
	}
}

func (c *Checker) onJob(e *sim.Event, id uint64) {
	for i := range c.oracles {
		if hook := c.oracles[i].OnJob; hook != nil && model.OfModule(id) {
			hook(e)
		}
	}
}

func (c *Checker) onCommit(e *sim.Event) {
	for i := range c.oracles {
		hook := c.oracles[i].OnCommit
		if hook != nil {
			hook(e)
		}
	}
}

func (c *Checker) onApplied(e *sim.Event, o *model.Operation) {
	for i := range c.oracles {
		if hook := c.oracles[i].OnApplied; hook != nil {
			hook(e.Host, o, e.Key.At)
		}
	}
}

// onAuthored records an operation that a host has just signed.
func (c *Checker) onAuthored(e *sim.Event, o *model.Operation) {
	c.checkKindIsKnown(e, o)
	if r := c.History.RequestOf(o); r != nil {
		if row, known := c.catalog.Lookup(r.Kind); known && c.oracles[row.App].OnSigned != nil {
			c.oracles[row.App].OnSigned(e, r, o)
		}
		for i := range c.oracles {
			hook := c.oracles[i].OnAnySigned
			if hook != nil {
				hook(e, r, o)
			}
		}
		if c.projectionOf(r) != nil && o != r.Sequel {
			c.recordAppWrite(e, r, o)
		}
		if check := c.describe(r.Kind).Check; check == apps.CheckMarkIntent || check == apps.CheckListIntent {
			c.recordPropertyAccess(r, r.Body, o, e.Key.At)
		}
	}
	c.reads.uncounted = append(c.reads.uncounted, o)
	c.checkTimestamp(e, o)
}

// onReply hands a reply to the checks for its kind of request.
func (c *Checker) onReply(e *sim.Event, reply *step.Reply) {
	r, at := c.History.RequestByID[model.RequestID{Host: e.Host, ID: reply.Request}], e.Key.At
	if r == nil {
		return
	}
	row, known := c.catalog.Lookup(r.Kind)
	if c.checkRequestIsKnown(e, r, reply, known); !known {
		return
	}
	if r.FromExcerpt {
		c.skipExcerpt(row)
		return
	}
	if r.Watched || r.WatchedUntilEnd() {
		r.OpsKnown = c.History.CountApplied(r.Host, r.Space)
	}
	if r.Traits.MayPatch && r.Watched && reply.Status == step.Shown {
		reply = c.patches.onShown(e, r, reply)
	}
	if hook := c.oracles[row.App].OnReply; hook != nil {
		hook(e, r, reply)
	}
	for i := range c.oracles {
		hook := c.oracles[i].OnAnyReply
		if hook != nil {
			hook(e, r, reply)
		}
	}
	if c.projections[row.App] != nil {
		c.recordAppReply(e, r, reply, row.ReadOnly)
		c.recordShownRole(e, r, reply)
	}
	if reply.Status != step.Shown {
		return
	}
	switch row.Check {
	case apps.CheckPropertyRead, apps.CheckCursors:
		if c.recordPropertyAccess(r, reply.Body, nil, at); row.Reads.Field == "text" {
			c.shown.RecordTextLength(r, reply.Body, at)
		}
	case apps.CheckOperationCount:
		c.checkOperationCount(r, reply.Body, at)
	case apps.CheckExport:
		c.checkExport(r, reply.Body, at)
	case apps.CheckImport:
		c.checkImport(r, at)
	case apps.CheckListing:
		c.shown.RecordListing(r, reply.Body)
	case apps.CheckQuery:
		c.shown.RecordListing(r, reply.Body)
		c.recordQueryResult(r, reply.Body, at)
	}
}

// skipExcerpt counts a reply that no oracle can derive from what its host has applied.
func (c *Checker) skipExcerpt(row apps.Row) {
	p := c.oracles[row.App].Subscriptions
	if oracle := c.projections[row.App]; oracle != nil && !row.ReadOnly {
		p = oracle.Requests
	}
	if p != nil {
		p.Skip(model.SkipExcerpt)
	}
}

// checkRequestIsKnown checks that a reply to a request that no table describes is a denial. Otherwise a request could be
// added to the node and go unchecked.
func (c *Checker) checkRequestIsKnown(e *sim.Event, r *model.Request, reply *step.Reply, known bool) {
	p := c.props.knownRequests
	var named struct {
		Do string `cbor:"do"`
	}
	if !known && c.History.CBOR.Unmarshal(r.Body, &named) == nil { // r.Kind is also empty if some other field did not decode
		_, known = c.catalog.Lookup(named.Do)
	}
	if p.Check(); !known && reply.Status != step.Denied {
		p.Fail(report.On(e, r.Host).Request(r.ID),
			"host %d served request %d (%s), which no table in checkers/internal/apps describes", r.Host, r.ID, named.Do)
	}
}

// checkKindIsKnown checks the kind of an operation that an honest host signed. Hosts may store operations of any kind.
func (c *Checker) checkKindIsKnown(e *sim.Event, o *model.Operation) {
	if !o.Honest {
		return
	}
	p := c.props.knownKinds
	if p.Check(); c.History.Vocabulary.SchemaOf(o.Kind) == 0 {
		p.Fail(report.On(e, o.Host).Ops(o.ID),
			"host %d signed operation %s of kind %q, which no table in checkers/internal/apps describes", o.Host, o, o.Kind)
	}
}
