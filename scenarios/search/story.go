package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/text/excerpt"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ErrNoStory means that no scenario with steps was found that fails as a plan does.
var ErrNoStory = errors.New("there is no story")

// Story is a scenario file whose steps make the requests of a failing plan, and which fails in the same way.
type Story struct {
	Text  []byte
	Why   string // how its run fails
	Seed  uint64 // the lowest with which it does; Text names it
	Steps int

	Seeds, Failing int // it was run with the seeds from 1 to Seeds, and fails with Failing of them

	programFolder string // of external nodes
}

const (
	storySeeds   = 24 // in which a failure is sought, since a story has other identities than its plan
	checkedSeeds = 4

	maxRetryHosts = 12 // an unshrunk plan with more hosts is too slow to write a story from
)

// draft is a story before it is printed.
type draft struct {
	scenario scenarios.Scenario // without faults
	windows  []sim.Window       // with the hosts of the plan
	marked   int                // index of the step that the violation is about, or -1
}

// storyWriter holds the simplest failing draft so far.
type storyWriter struct {
	o      Shrinking
	kind   Kind
	trials trialSettings
	cast   *cast
	cur    draft
	seed   uint64
	tries  int
	events uint64 // limit of each run

	filler      scenarios.Step // for external nodes, in place of a sign-in
	keepsGroups bool           // hosts get no groups of their own, since an external node may read the names
	asserts     Kind           // a violation of history on external nodes, for which the story has an assertion or a step; or zero
	wrongReply  wrongReply     // how that step fails; zero if there is an assertion

	custom []scenarios.Fault // of extensions. They stay as written, since only their code knows what a window means
}

// WriteStory turns a shrunk plan into a scenario with steps. It records the requests that the clients make, replaces their ids
// with names, and removes the steps and faults that the failure does not need. It uses the Context, Tries, Base and Say of o.
func WriteStory(shrunk *Shrunk, o Shrinking) (*Story, error) {
	if o.Context == nil {
		o.Context = context.Background()
	}
	isExternal := scenarios.IsExternal(shrunk.Plan.Scenario)
	o.Tries = cmp.Or(o.Tries, shrinkRuns)
	w := &storyWriter{o: o, kind: shrunk.kind, trials: shrunk.trials, events: cmp.Or(shrunk.Plan.Bound, max(8*shrunk.Record.Events, 1<<20))}
	w.custom = extensionFaults(&cmp.Or(shrunk.original, shrunk.Plan).Scenario)
	if isExternal {
		w.filler = externalFiller(cmp.Or(shrunk.original, shrunk.Plan))
	}
	if isExternal && shrunk.kind.Checker == "history" {
		w.asserts = shrunk.kind
	}
	err := w.beginWith(shrunk.Plan)
	if isExternal && errors.Is(err, ErrNoStory) {
		w.keepsGroups = true
		err = w.beginWith(shrunk.Plan)
	}
	// A shrunk plan has no request to spare, so the slightly different times of steps may lose its failure.
	mayRetry := shrunk.original != nil && shrunk.Before.Hosts <= maxRetryHosts && shrunk.Before.Requests > shrunk.After.Requests
	if errors.Is(err, ErrNoStory) && mayRetry && w.beginWith(shrunk.original) == nil {
		err = nil
	}
	if err != nil {
		return nil, err
	}
	if w.asserts != (Kind{}) {
		w.removeSteps()
		w.simplifyAsserted()
	}
	if !w.kind.Scripted() { // a step or an assertion is easily made to fail by changing what it is about
		w.removeSteps()
		w.simplify()
		w.expectReplies()
	}
	w.simplifySample()
	return w.finish()
}

// beginWith makes the first draft from a plan, and finds a seed with which it fails.
func (w *storyWriter) beginWith(p *scenarios.PlanFile) error {
	omitted, err := w.transcribe(p)
	if err != nil {
		return err
	}
	return w.findSeed(omitted)
}

// transcribe runs the plan for the first draft, and returns the number of requests that no step can make.
func (w *storyWriter) transcribe(p *scenarios.PlanFile) (omitted int, err error) {
	w.cast, err = newCast(p, w.keepsGroups)
	if err != nil {
		return 0, err
	}
	transcript := &loggedTranscript{}
	set := w.o.Base
	set.Observe, set.Limits.MaxEvents = transcript, w.events
	r, err := runCandidate(w.o.Context, p, set, nil)
	if err != nil {
		return 0, err
	}
	s, err := w.withCharterVersion(p).Scenario.Under(p.Settings)
	if err != nil {
		return 0, err
	}
	s = w.cast.apply(s)
	s.NodeRange = nil
	spec.DropKeysOfLaterReleases(&s)  // the hosts that knew them may be absent
	s.Assert = script.Named(s.Assert) // their lines, after which they are named, differ in the story
	if spec.External(&s) {
		s.Node.Kernel = 0 // a plan has one, and a file gets a warning for it
	}
	s.About, s.Work, s.Faults, s.Expect, s.Published = "", nil, nil, nil, nil
	s.Waive = slices.DeleteFunc(slices.Clone(s.Waive), func(x scenarios.Waiver) bool { return x.Property == "" })
	s.Duration = p.Plan.End // clients may go on into the quiescent period
	if w.asserts != (Kind{}) {
		err = w.assertHistory(&s, transcript, w.asserts.violation(r))
		if err != nil {
			return 0, err
		}
	}
	s.Steps, omitted = transcript.Steps(w.cast.env(&s), &p.Plan)
	w.wrongReply.expectIn(s.Steps)
	if len(s.Steps) == 0 { // a scenario needs one
		s.Steps = []scenarios.Step{w.firstSignIn(&s)}
	}
	if len(s.Steps) > script.MaxSteps {
		return 0, fmt.Errorf("%w: the plan makes %d requests, and a scenario may have %d steps", ErrNoStory, len(s.Steps), script.MaxSteps)
	}
	s.Duration = max(p.Plan.Calm, s.Steps[len(s.Steps)-1].At+time.Millisecond)
	w.cur = draft{scenario: s, windows: slices.Clone(p.Plan.Faults), marked: -1}
	for i := range w.cur.windows {
		w.cur.windows[i].End = min(w.cur.windows[i].End, p.Plan.Calm)
	}
	return omitted, nil
}

// withCharterVersion makes a plan state the first version of charters if it has that, since the older node that it is due to
// may be absent from the story.
func (w *storyWriter) withCharterVersion(p *scenarios.PlanFile) *scenarios.PlanFile {
	first := withFirstCharters(p)
	stage, err := first.Stage()
	if err == nil && slices.Equal(stage.Spaces, w.cast.stage.Spaces) {
		return first
	}
	return p
}

// firstSignIn returns a step that only signs in a user, an honest one if possible. External nodes have no users.
func (w *storyWriter) firstSignIn(s *scenarios.Scenario) scenarios.Step {
	if spec.External(s) {
		return w.filler
	}
	i := slices.IndexFunc(s.Groups, func(g scenarios.Group) bool { return g.Liar == nil && !spec.Nodeless(&g) })
	name := s.Groups[max(i, 0)].Name
	return scenarios.Step{At: time.Second, By: name, Do: "sign_in", With: map[string]any{"seed": name}, Reply: []string{script.AnyReply}}
}

// text prints a draft.
func (w *storyWriter) text(d draft) ([]byte, error) {
	s := d.scenario
	for _, f := range w.custom {
		if slices.ContainsFunc(d.windows, func(window sim.Window) bool { return window.Kind == f.Kind() }) {
			s.Faults = append(s.Faults, f)
		}
	}
	for _, window := range d.windows {
		if slices.ContainsFunc(w.custom, func(f scenarios.Fault) bool { return f.Kind() == window.Kind }) {
			continue
		}
		f, err := faultOf(window, w.cast.groupsOf)
		if err != nil {
			return nil, err
		}
		s.Faults = append(s.Faults, f)
	}
	const leastQuiescence = 20 * time.Second // every run has this tail
	if tail := script.TailUntil(script.NeededEnd(s.Assert), s.Duration); tail > leastQuiescence {
		s.Tail = max(s.Tail, tail)
	}
	s.Steps = script.WithReadableNames(s.Steps, spec.GroupNames(&s))
	return storyText(s, d.marked)
}

// read returns the scenario of a draft, through its text, so that what is checked is what the user gets. An early draft may
// be too long for a file, and then gets its steps afterwards.
func (w *storyWriter) read(d draft) (scenarios.Scenario, error) {
	text, err := w.text(d)
	if err != nil {
		return scenarios.Scenario{}, err
	}
	if len(text) <= spec.MaxFile {
		return scenarios.ParseWith("story.yaml", text, d.scenario.Extensions())
	}
	steps := d.scenario.Steps
	if len(steps) == 1 {
		return scenarios.Scenario{}, errTooLong
	}
	d.scenario.Steps = []scenarios.Step{w.firstSignIn(&d.scenario)}
	s, err := w.read(d)
	s.Steps = steps
	return spec.WithoutSource(s), err
}

var errTooLong = fmt.Errorf("it would have over %d bytes, the limit for a scenario", spec.MaxFile)

func (w *storyWriter) run(d draft, seed uint64) (*scenarios.PlanFile, *results.Record, error) {
	return w.runWith(d, seed, w.o.Base)
}

func (w *storyWriter) runObserved(d draft, seed uint64, observer sim.Checker) (*scenarios.PlanFile, *results.Record, error) {
	set := w.o.Base
	set.Observe = observer
	return w.runWith(d, seed, set)
}

func (w *storyWriter) runWith(d draft, seed uint64, set scenarios.Settings) (*scenarios.PlanFile, *results.Record, error) {
	s, err := w.read(d)
	if err != nil {
		return nil, nil, err
	}
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: seed, Strategies: set.Strategies})
	if err != nil {
		return nil, nil, err
	}
	w.tries++
	if w.o.Say != nil {
		w.o.Say(Step{"writing the story", w.tries, sizeOf(p)})
	}
	set.Limits.MaxEvents = w.events
	r, err := runCandidate(w.o.Context, p, set, nil)
	return p, r, err
}

// failure returns how a run shows the failure, and whether it does. The property of a step is named after its line, which
// differs in the story.
func (w *storyWriter) failure(r *results.Record) (Kind, bool) {
	if w.asserts != (Kind{}) && !w.presumptionsHold(r) {
		return w.kind, false
	}
	for _, k := range Failures(r) {
		if k == w.kind || k.Checker == results.StepsChecker && w.kind.Checker == k.Checker {
			return k, true
		}
	}
	_, violated := r.Failure(w.kind.Reason)
	return w.kind, w.kind.Reason != "" && violated
}

func (w *storyWriter) fails(d draft, seed uint64) (bool, error) {
	set := w.o.Base
	w.trials.applyTo(&set)
	_, r, err := w.runWith(d, seed, set)
	if err != nil {
		return false, err
	}
	_, failed := w.failure(r)
	return failed, nil
}

// findSeed finds a seed with which the first draft fails.
func (w *storyWriter) findSeed(omitted int) error {
	var last error
	for w.seed = 1; w.seed <= storySeeds && w.o.Context.Err() == nil; w.seed++ {
		var failed bool
		failed, last = w.fails(w.cur, w.seed)
		if failed {
			return nil
		}
	}
	switch {
	case w.o.Context.Err() != nil:
		return fmt.Errorf("%w: interrupted", ErrNoStory)
	case last != nil:
		return fmt.Errorf("%w: the requests make no valid scenario: %w", ErrNoStory, last)
	}
	why := "it may depend on exact times or ids, or its checker may need the workload"
	if omitted > 0 {
		why = fmt.Sprintf("no step can make %d of the requests", omitted)
	}
	return fmt.Errorf("%w: as steps, the requests do not fail with %s for any seed up to %d; %s", ErrNoStory, w.kind, storySeeds, why)
}

// adopt keeps a draft if it still fails.
func (w *storyWriter) adopt(d draft) bool {
	failed, _ := w.fails(d, w.seed) // an invalid draft does not
	if failed {
		w.cur = d
	}
	return failed
}

// exhausted reports whether the search for fewer steps and fields must end.
func (w *storyWriter) exhausted() bool { return w.tries >= w.o.Tries || w.o.Context.Err() != nil }

// removeSteps applies delta debugging to the steps and the faults.
func (w *storyWriter) removeSteps() {
	from := w.cur
	steps := from.scenario.Steps
	tried := map[string]bool{}
	minimize(len(steps)+len(from.windows), func(parts [][]int) (int, bool) {
		for i, kept := range parts {
			if w.exhausted() {
				return -1, false
			}
			d := from
			d.scenario.Steps = script.KeepSteps(steps, func(k int) bool { return slices.Contains(kept, k) || w.isPresumed(steps[k]) })
			d.windows = nil
			for _, k := range kept {
				if k >= len(steps) {
					d.windows = append(d.windows, from.windows[k-len(steps)])
				}
			}
			if len(d.scenario.Steps) == 0 {
				d.scenario.Steps = []scenarios.Step{w.firstSignIn(&d.scenario)}
			}
			text, _ := w.text(d)
			failed, known := tried[string(text)]
			if !known {
				failed = w.adopt(d)
				tried[string(text)] = failed
			}
			if failed {
				return i, true
			}
		}
		return -1, true
	})
}

// finish prepares the story to pass once its bug is fixed, and tries other seeds.
func (w *storyWriter) finish() (*Story, error) {
	s := &w.cur.scenario
	disturbed := len(w.cur.windows) > 0 || slices.ContainsFunc(s.Groups, func(g scenarios.Group) bool { return g.Liar != nil })
	switch {
	case s.Durable != noShare:
	case disturbed && !spec.External(s):
		s.Durable = 0
		explicit.Add(&s.Zeros, "durable")
	default:
		s.Durable, s.DurableWhy = 0, ""
	}
	w.o.Context = context.WithoutCancel(w.o.Context) // after Ctrl-C the story so far is still checked
	story := &Story{Steps: len(s.Steps), Seeds: max(checkedSeeds, int(w.seed))}
	if spec.External(s) {
		story.programFolder = s.DataFolder
	}
	for seed := range uint64(story.Seeds) {
		p, r, err := w.run(w.cur, seed+1)
		if err != nil {
			continue
		}
		w.waiveIdleCheckers(r)
		if !w.kind.Scripted() {
			w.allowFailedSteps(p, r)
		}
		kind, failed := w.failure(r)
		if failed && story.Failing == 0 {
			story.Seed, story.Why = seed+1, kind.Why(r)
		}
		if failed {
			story.Failing++
		}
	}
	if story.Failing == 0 {
		return nil, fmt.Errorf("%w: a second run does not repeat the failure", ErrNoStory)
	}
	s.Seed = story.Seed
	text, err := w.text(w.cur)
	if err != nil {
		return nil, err
	}
	var comment strings.Builder
	excerpt.Wrap(&comment, "# ", "Until its bug is fixed, this fails: "+story.Why)
	story.Text = append([]byte(comment.String()), text...)
	if len(story.Text) > spec.MaxFile {
		return nil, fmt.Errorf("%w: %w", ErrNoStory, errTooLong)
	}
	return story, nil
}

func (w *storyWriter) waiveIdleCheckers(r *results.Record) {
	s := &w.cur.scenario
	for _, v := range r.Verdicts {
		if v.Outcome == results.Vacuous && v.Waived == "" {
			s.Waive = append(s.Waive, scenarios.Waiver{Checker: v.Checker, Why: "the story has only what its failure needs"})
		}
	}
}
