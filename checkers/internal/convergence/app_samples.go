package convergence

import (
	"cmp"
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

// Each case of an application needs a state of its own, so a run checks an evenly spaced sample of each kind of request.
const (
	maxAppCases = 64      // that are kept for one kind
	maxAppWork  = 120_000 // the operations in the states of all cases that are checked
)

// appCase is a view that a host showed, or its decision on a write, with the operations that it had applied by then.
type appCase struct {
	*model.Request
	at      time.Duration
	wall    time.Duration // the wall clock of the host at that time
	user    decode.Key
	applied model.Applied
	view    []byte           // nil for a write
	signed  *model.Operation // nil unless a write was accepted
	spaces  *hostState       // nil for a write, and for the view of an agent, which must show nothing of other spaces
}

// appSample holds the cases of one kind of request. Denials count as a kind of their own, since they are rare.
type appSample struct {
	property *report.Property
	kept     []appCase
	offered  int
	halvings int // how often every other case was dropped
}

// projectionOf returns the oracle of a request's application, or nil if that is not declared as a projection.
func (c *Checker) projectionOf(r *model.Request) *apps.ProjectionOracle {
	if row, known := c.catalog.Lookup(r.Kind); known {
		return c.projections[row.App]
	}
	return nil
}

// recordAppReply offers a view, or the denial of a write by its validation, to the sample.
func (c *Checker) recordAppReply(e *sim.Event, r *model.Request, reply *step.Reply, isView bool) {
	switch oracle := c.projectionOf(r); {
	case isView && reply.Status == step.Shown:
		c.offerAppCase(r.Kind, oracle.Views, appCase{Request: r, at: e.Key.At, view: reply.Body})
	case !isView && reply.Status == step.Denied && e.Key.At == r.AsDecided().At:
		c.offerAppCase(r.Kind+" denied", oracle.Requests, appCase{Request: r, at: e.Key.At})
	}
}

// recordAppWrite offers an accepted write to the sample.
func (c *Checker) recordAppWrite(e *sim.Event, r *model.Request, o *model.Operation) {
	c.offerAppCase(r.Kind, c.projectionOf(r).Requests, appCase{Request: r, at: e.Key.At, signed: o})
}

func (c *Checker) offerAppCase(kind string, p *report.Property, x appCase) {
	s := c.appSamples[kind]
	if s == nil {
		s = &appSample{property: p}
		c.appSamples[kind] = s
	}
	if s.offered++; s.offered&(1<<s.halvings-1) != 0 {
		return
	}
	x.wall = x.at + c.wallOffset[x.Host]
	x.user, x.applied = c.History.SignedIn(x.Host), c.History.AppliedBy(x.Host, x.Space)
	if x.view != nil && !model.OfAgent(x.ID) {
		x.spaces = c.stateOfHost(x.Host)
	}
	if s.kept = append(s.kept, x); len(s.kept) == maxAppCases {
		s.halvings++
		s.halve()
	}
}

// halve drops every other case, from the first on.
func (s *appSample) halve() {
	half := len(s.kept) / 2
	for i := range half {
		s.kept[i] = s.kept[2*i+1]
	}
	s.kept = slices.Delete(s.kept, half, len(s.kept))
}

// isMinimal reports whether a sample is too small to be halved: it has one write, or up to three views.
func (s *appSample) isMinimal() bool {
	return len(s.kept) <= 1 || s.kept[0].view != nil && len(s.kept) <= 3
}

// thinAppSamples halves the largest samples until the work fits in maxAppWork, or all are minimal.
func thinAppSamples(samples []*appSample) {
	for {
		work := 0
		for _, s := range samples {
			for i := range s.kept {
				work += s.kept[i].applied.Numbers.Count()
			}
		}
		large := slices.DeleteFunc(slices.Clone(samples), (*appSample).isMinimal)
		if work <= maxAppWork || len(large) == 0 {
			return
		}
		slices.MaxFunc(large, func(a, b *appSample) int { return cmp.Compare(len(a.kept), len(b.kept)) }).halve()
	}
}

// checkAppSamples checks the sampled cases on states that are rebuilt from the hosts' operations (NODE-3, APP).
func (c *Checker) checkAppSamples() {
	var samples []*appSample
	for _, kind := range slices.Sorted(maps.Keys(c.appSamples)) {
		samples = append(samples, c.appSamples[kind])
	}
	thinAppSamples(samples)
	type sampledCase struct {
		*appCase
		of *appSample
	}
	var cases []sampledCase
	for _, s := range samples {
		s.property.SkipN(skipSampled, s.offered-len(s.kept))
		for i := range s.kept {
			cases = append(cases, sampledCase{&s.kept[i], s})
		}
	}
	slices.SortStableFunc(cases, func(a, b sampledCase) int { return cmp.Compare(a.at, b.at) }) // neighbours share most of their state
	var last *model.OpSet
	for _, x := range cases {
		skip := c.checkAppCase(x.appCase, &last)
		if skip != "" {
			x.of.property.Skip(skip)
		}
	}
}

// checkAppCase checks one case, or returns the reason why it cannot.
func (c *Checker) checkAppCase(x *appCase, last **model.OpSet) (skip string) {
	if _, wellFormed := validateRequest(c.History, c.catalog, x.Request); !wellFormed {
		return "malformed request" // it had to be denied: see checkRequest
	}
	row, _ := c.catalog.Lookup(x.Request.Kind)
	if truth.SchemaIn(c.History.Truth.Host(x.Request.Host), x.Request.Life) < row.MinSchema {
		return "request of a later release" // likewise
	}
	sceneAt := func(applied model.Applied) (*apps.Scene, string) {
		graph, skip := c.graphAt(x.Request, x.user, applied, last)
		if skip != "" {
			return nil, skip
		}
		scene := apps.NewScene(c.History, graph, x.user)
		scene.Wall = x.wall
		return scene, ""
	}
	scene, skip := sceneAt(x.applied)
	if skip != "" {
		return skip
	}
	if x.spaces != nil {
		scene.Others = c.otherSpaces(x.spaces, true)
		x.spaces = nil // its scenes are large
	}
	if x.view != nil {
		c.projectionOf(x.Request).CheckView(x.at, x.Request, scene, x.view)
		return ""
	}
	c.projectionOf(x.Request).CheckWrite(x.Request, scene, x.signed, func() (*apps.Scene, string) {
		if slices.ContainsFunc(x.signed.Parents, func(p *model.Operation) bool { return !scene.Graph.Set.Members.Has(p.Index) }) {
			return nil, "follows an uncommitted operation"
		}
		applied := x.applied
		applied.Numbers = applied.Numbers.With(x.signed.Number)
		after, skip := sceneAt(applied)
		if skip == "" && after.Graph.Set.Authz.VoidOrBeyondPolicy(x.signed) {
			return nil, apps.SkipMaybeVoid
		}
		return after, skip
	})
	return ""
}
