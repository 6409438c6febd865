package search

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/trigger"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// buildTrial decides whether the node of another build fails a plan in a given way.
type buildTrial struct {
	o       *Bisecting
	plan    *scenarios.PlanFile
	kind    Kind
	why     string
	events  uint64          // limit of each run
	refused map[string]bool // the requests that this build's node refuses in the plan
}

// newBuildTrial chooses the failure: that of this build or, if the plan passes here, that of the bad commit.
func newBuildTrial(p *scenarios.PlanFile, o *Bisecting, bad string) (*buildTrial, error) {
	t := &buildTrial{o: o, plan: p}
	_, err := onBuild(p, bad)
	if err != nil {
		return nil, err
	}
	r, refused, err := t.run(p)
	if err == nil && r.Outcome != results.Fail && o.Context.Err() == nil {
		p, err = t.planFor(bad)
		if err == nil {
			r, _, err = t.run(p)
		}
	}
	if err != nil {
		return nil, err
	}
	chooser := &shrinker{o: Shrinking{Context: o.Context, Checker: o.Checker}}
	err = chooser.chooseFailure(r)
	if err != nil {
		return nil, fmt.Errorf("%w%s", ErrNothingToBisect, strings.TrimPrefix(err.Error(), ErrNotFailing.Error()))
	}
	if r.Problem.Hung() {
		return nil, fmt.Errorf("%w: the run hangs, and a compiled node that hangs cannot be stopped", ErrNothingToBisect)
	}
	t.kind, t.why, t.refused = chooser.kind, chooser.out.Why, refused
	t.events = max(4*r.Events, 1<<20)
	return t, nil
}

func (t *buildTrial) run(p *scenarios.PlanFile) (*results.Record, map[string]bool, error) {
	denials := &refusals{names: map[uint64]string{}, refused: map[string]bool{}}
	set := t.o.Base
	set.Observe, set.Limits.MaxEvents = denials, t.events
	r, err := runCandidate(t.o.Context, p, set, nil)
	return r, denials.refused, err
}

// try runs the plan on a build. Another node sends other packets, so a failure may need another network seed to show.
func (t *buildTrial) try(build string) (CommitVerdict, string) {
	_, _, err := scenarios.PinBuild(build)
	if err != nil {
		return SkippedCommit, strings.TrimPrefix(firstLines(err), "build "+build+": ")
	}
	p, err := t.planFor(build)
	if err != nil {
		return SkippedCommit, "it cannot run the plan: " + firstLines(err)
	}
	plans := []scenarios.PlanFile{*p}
	for i := range otherSeeds {
		plans = append(plans, shrunk.WithOtherSeed(*p, i+1))
	}
	type tried struct {
		record  *results.Record
		refused map[string]bool
	}
	run := func(q scenarios.PlanFile) (x tried, err error) {
		x.record, x.refused, err = t.run(&q)
		return x, err
	}
	var undecided []string
	for x, err := range inorder.Map(plans, t.o.Jobs, run) {
		if err != nil {
			return SkippedCommit, "it cannot run the plan: " + firstLines(err)
		}
		r, lacks := x.record, t.lacking(x.refused)
		why, violated := violates(r, t.kind)
		switch {
		case violated && (lacks == "" || !t.kind.Scripted()): // a step or an assertion also fails for want of a request
			return BadCommit, why
		case lacks != "":
			return SkippedCommit, "it cannot run the plan: its node refuses " + lacks
		case t.whyUndecided(r) != "":
			undecided = append(undecided, t.whyUndecided(r))
		}
	}
	if len(undecided) > otherSeeds {
		return SkippedCommit, undecided[0]
	}
	return GoodCommit, ""
}

// lacking lists the requests that a build refuses, and this one does not.
func (t *buildTrial) lacking(refused map[string]bool) string {
	names := slices.Sorted(maps.Keys(refused))
	return strings.Join(slices.DeleteFunc(names, func(name string) bool { return t.refused[name] }), ", ")
}

// whyUndecided returns why a run without the failure says nothing about it, or "" if it shows that the property holds.
func (t *buildTrial) whyUndecided(r *results.Record) string {
	if r.Broke != "" || r.Cut != "" && t.plan.Bound == 0 {
		why, _, _ := strings.Cut(r.Why, "\n")
		return "its run ends early: " + why
	}
	v, ok := r.Verdict(t.kind.Checker)
	property, declared := v.Property(t.kind.Reason)
	if ok && (v.Outcome == results.Vacuous || declared && property.Checked == 0) {
		return "its run has no case of " + t.kind.String()
	}
	return ""
}

// planFor returns the plan on a build. The scripts of workloads name spaces by their ids, which depend on the version of
// their charters, and so on the builds.
func (t *buildTrial) planFor(build string) (*scenarios.PlanFile, error) {
	p, err := onBuild(t.plan, build)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(p.Plan.Scripts, func(s sim.Script) bool { return !script.Owns(s.Kind) }) {
		return p, nil
	}
	want, err := t.plan.Stage()
	if err != nil {
		return nil, err
	}
	for _, q := range []*scenarios.PlanFile{p, withFirstCharters(p)} {
		got, err := q.Stage()
		if err != nil && q == p {
			return nil, err
		}
		if err == nil && slices.Equal(got.Spaces, want.Spaces) {
			return q, nil
		}
	}
	return nil, errors.New("its node does not know the version of the spaces' charters; the story of shrink --story needs none")
}

func withFirstCharters(p *scenarios.PlanFile) *scenarios.PlanFile {
	q := *p
	q.Scenario.Charters = nil
	for _, space := range p.Scenario.Spaces {
		charter := scenarios.Charter{Space: space}
		i := slices.IndexFunc(p.Scenario.Charters, func(c scenarios.Charter) bool { return c.Space == space })
		if i >= 0 {
			charter = p.Scenario.Charters[i]
		}
		charter.Version = 1
		q.Scenario.Charters = append(q.Scenario.Charters, charter)
	}
	return &q
}

// onBuild returns a plan in which a build takes the place of the newest release that its honest hosts run, in every boot.
// Hosts with a launcher keep their releases.
func onBuild(p *scenarios.PlanFile, build string) (*scenarios.PlanFile, error) {
	q := *p
	s := &q.Scenario
	s.Groups = slices.Clone(s.Groups)
	var groups []*scenarios.Group
	newest := 0
	for i := range s.Groups {
		g := &s.Groups[i]
		if g.Liar != nil || spec.Nodeless(g) || spec.HasLauncher(s, *g) {
			continue
		}
		groups = append(groups, g)
		for _, name := range spec.Builds(s, *g) {
			release, numbered := spec.ReleaseNumber(name)
			if numbered {
				newest = max(newest, release)
			}
		}
	}
	if newest == 0 {
		return nil, fmt.Errorf("%w: every honest host has a launcher, or already runs another build", ErrNothingToBisect)
	}
	for _, g := range groups {
		builds := spec.Builds(s, *g)
		for i := range builds {
			if builds[i] == strconv.Itoa(newest) {
				builds[i] = build
			}
		}
		g.Kernel, g.Then, g.Build, g.Later = 0, 0, builds[0], builds[1:]
	}
	return &q, nil
}

// refusals observes a run, and collects the requests that a node denies because it does not know them or their fields.
type refusals struct {
	names   map[uint64]string // by request
	refused map[string]bool
}

func (*refusals) Name() string                   { return "refusals" }
func (*refusals) Wants() sim.Kinds               { return sim.OnRequest | sim.OnReply }
func (*refusals) Sample(time.Duration, sim.View) {}
func (r *refusals) Verdict(sim.End) sim.Verdict  { return sim.Verdict{Checked: len(r.names)} }

func (r *refusals) Observe(e *sim.Event) {
	request, isRequest := e.Input.(*step.Request)
	if isRequest {
		r.names[request.ID] = trigger.Label(e)
		return
	}
	reply := e.Effect.(*step.Reply)
	var denial step.Denial
	if reply.Status != step.Denied || cbor.Unmarshal(reply.Body, &denial) != nil {
		return
	}
	// An unknown field has no code of its own, and v0.1 has no codes at all.
	unknown := strings.Contains(denial.Why, "unknown field") || strings.Contains(denial.Why, "there is no request")
	if denial.Code == step.DenyUnsupported || unknown {
		r.refused[r.names[reply.Request]] = true
	}
}
