package ci

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// The files in a finding's folder, which is inside findsName.
const (
	findsName    = "finds"
	unshrunkName = "unshrunk.yaml"
	robustName   = "shrunk-robust.yaml"
	explainName  = "explain.html"
	storyName    = "explain.txt"
)

// maxFinds limits how many distinct failures are shrunk and explained. Further ones are only counted, and listed on the page.
const maxFinds = 8

// reserveSpent is the reason for not shrinking or explaining a finding.
const reserveSpent = "the time reserved for failures was used up"

// Find is a finding: one distinct failure.
type Find struct {
	Name    string // of its folder
	Kind    search.Kind
	Also    []search.Kind // other failures of the same run, which are assumed to have the same cause
	Outcome results.Outcome
	Phase   string // the phase that found it
	Run     string // SCENARIO@SEED, or the plan's file
	File    string // of a regression plan
	Why     string // the checker's message in the first run
	Line    string // the command that reproduces the first run; it names a file only if no other can
	Runs    int    // runs until it was found
	CPU     time.Duration
	Times   int    // runs that failed this way
	Expired string // the expired known failure that matches it, if any
	OnBase  string // the result of trying it on Options.Base; empty if it was not tried

	Shrunk   *search.Shrunk
	Unshrunk string // why Shrunk is nil
	Story    string
	Untold   string // why Story is empty
	Dir      string
	Replay   string // the command that replays the saved plan

	explanation triage.Explanation // Story, with its diagram
	repeats     []string           // the Phase of each further run that showed it
	also        []string           // the messages of Also
	difference  *results.Verdict   // for a change of behaviour: where the builds first differ
	source      string             // for a step or an assertion: the scenario's file
	line        int                // in source
	key         failureKey
	older       bool // it is one of Report.Older
	ofScenario  bool // its first run is of a scenario that nothing has mutated, so the command run can make it
	onlyPlan    bool // its first run can be replayed only from the artifact
}

// failureKey identifies a distinct failure.
type failureKey struct {
	kind     search.Kind
	scenario string // only for a failure that is one of the scenario itself
}

// keyOf returns the key of a run's failure. A checker's failure has the same cause in any scenario. A step, an
// assertion, or a run that does not test what it claims, needs a fix in each.
func keyOf(k search.Kind, o results.Outcome, scenario string) failureKey {
	if k.Scripted() || o == results.Invalid || o == results.Vacuous {
		return failureKey{k, scenario}
	}
	return failureKey{kind: k}
}

// collectFindings turns failed runs into findings. It takes the shortest runs first, because they shrink fastest.
func (r *runner) collectFindings(runs []Trial, phase string) error {
	var failed []*Trial
	for i := range runs {
		counts := runs[i].Outcome == results.Fail || runs[i].Outcome != results.Pass && phase != roundsPhase
		if counts && len(runs[i].Kinds) > 0 {
			failed = append(failed, &runs[i])
		}
	}
	events := func(t *Trial) uint64 { return cmp.Or(t.Record, &results.Record{}).Events }
	slices.SortStableFunc(failed, func(a, b *Trial) int { return cmp.Compare(events(a), events(b)) })
	for _, run := range failed {
		f := &Find{Outcome: run.Outcome, Phase: phase, Run: run.Name, File: run.File, Why: run.Why, Line: run.Line, Runs: r.started, ofScenario: run.source != nil}
		f, err := r.addFinding(run.Kinds, f, run.Scenario, run.Seed, run.plan, run.Record)
		if err != nil {
			return err
		}
		run.Find = f
		if !f.older {
			continue
		}
		r.excuseAsOlder(run)
		mustBeWhole := phase == plansPhase || phase == scenariosPhase
		if mustBeWhole && run.Record.Cut != "" && run.Record.Broke == "" {
			r.report.Left = append(r.report.Left, run.Name+": it was stopped after an older failure")
		}
	}
	return nil
}

// byRelevance sorts a run's failures by how close they are to the cause: the earliest first and, at the same time,
// checkers of single operations before checkers of shares.
func byRelevance(kinds []search.Kind, rec *results.Record) []search.Kind {
	if rec == nil {
		return kinds
	}
	at := func(k search.Kind) results.Seconds {
		if v, ok := verdictOf(k, rec); ok {
			return v.At
		}
		return 0 // a panic, or another failure of the run itself
	}
	near := func(k search.Kind) int {
		return slices.Index([]string{"policy", "compute", "delivery", "convergence", "durability"}, k.Checker)
	}
	return slices.SortedStableFunc(slices.Values(kinds), func(a, b search.Kind) int { return cmp.Or(cmp.Compare(at(a), at(b)), near(a)-near(b)) })
}

// addFinding makes a failing run a new finding. If all its failures were seen before, it counts the run for the first
// of them instead. The result is an older finding only if the base fails in this very run.
func (r *runner) addFinding(kinds []search.Kind, f *Find, scenario string, seed uint64, plan []byte, rec *results.Record) (*Find, error) {
	if rec != nil {
		r.countViolations(search.CasesOf(rec), f, scenario, seed, rec)
	}
	run := failedRun{f, scenario, plan, rec}
	if older := r.countAsOlder(run, kinds); older != nil {
		return older, nil
	}
	kinds = byRelevance(kinds, rec)
	key := func(k search.Kind) failureKey { return keyOf(k, f.Outcome, scenario) }
	i := slices.IndexFunc(kinds, func(k search.Kind) bool { return r.seen[key(k)] == nil })
	if i < 0 {
		r.seen[key(kinds[0])].countRepeat(f.Phase)
		return r.seen[key(kinds[0])], nil
	}
	f.Kind, f.Times, f.CPU = kinds[i], 1, r.cpuSpent()
	for _, k := range kinds {
		if k != f.Kind {
			f.Also, f.also = append(f.Also, k), append(f.also, reasonOf(k, rec))
		}
		if r.seen[key(k)] == nil {
			r.seen[key(k)] = f
		}
	}
	if rec != nil {
		if v, ok := verdictOf(f.Kind, rec); ok {
			f.Why = v.Why
		}
	}
	r.locate(f, scenario, rec)
	f.key = key(f.Kind)
	f.Expired = r.excusedOnce(f.Kind, scenario, seed)
	if len(r.report.Finds) == maxFinds {
		f.Untold = fmt.Sprintf("ci investigates only the first %d distinct failures", maxFinds)
		f.Unshrunk = f.Untold
		r.report.Untold++
		r.report.untold = append(r.report.untold, f)
		return f, nil
	}
	f.Name = r.uniqueName(fmt.Sprintf("%s-%s-%d", f.Kind.Checker, scenario, seed))
	r.report.Finds = append(r.report.Finds, f)
	err := r.investigate(f, plan, rec)
	if err == nil {
		r.blame(run)
	}
	r.checkpoint()
	if r.Tell != nil && err == nil {
		r.Tell(f)
	}
	return f, err
}

// countRepeat counts a further run that failed this way.
func (f *Find) countRepeat(phase string) {
	f.Times++
	f.repeats = append(f.repeats, phase)
}

// verdictOf returns the verdict of a failure's checker, focused on the failure's property.
func verdictOf(k search.Kind, rec *results.Record) (results.Verdict, bool) {
	v, ok := rec.Verdict(k.Checker)
	v, _ = v.Focus(k.Reason)
	return v, ok
}

// reasonOf returns the message of a run's failure, or only its kind if the run left no record.
func reasonOf(k search.Kind, rec *results.Record) string {
	if rec == nil {
		return k.String()
	}
	return k.Why(rec)
}

// uniqueName returns a folder name that no earlier finding has.
func (r *runner) uniqueName(text string) string {
	text = regexp.MustCompile(`[^A-Za-z0-9._-]+`).ReplaceAllString(text, "-")
	name := text + r.Shard.suffix()
	for n := 2; slices.ContainsFunc(r.report.allFindings(), func(f *Find) bool { return f.Name == name }); n++ {
		name = fmt.Sprintf("%s-%d%s", text, n, r.Shard.suffix())
	}
	return name
}

// investigate shrinks, explains and saves a failing run, within the finding's share of the budget.
func (r *runner) investigate(f *Find, text []byte, rec *results.Record) error {
	share, done := r.time.startFinding()
	defer done()
	f.Replay = f.Line
	if text == nil || rec == nil {
		f.Unshrunk, f.Untold = "the run left no plan", "the run left no plan"
		return nil
	}
	whole, err := r.readPlan(f.Run, text, rec.Scenario)
	if err != nil {
		return err
	}
	plan := whole
	switch {
	case rec.Problem.Hung():
		f.Unshrunk = "a run that hangs cannot be repeated in this process"
	case simulatorPanicked(rec):
		f.Unshrunk = "the simulator itself panicked"
	case share < 0:
		f.Unshrunk = reserveSpent
	case !slices.ContainsFunc(search.Failures(rec), func(k search.Kind) bool { return k.Checker == f.Kind.Checker }):
		f.Unshrunk = "only a failed check, a panic or an invalid run can be shrunk"
	default:
		if plan, err = r.shrink(f, whole, search.Shrinking{Checker: f.Kind.Name(), Was: rec}, share); err != nil {
			return err
		}
	}
	return r.save(f, plan, text, rec, share)
}

// simulatorPanicked reports whether repeating a run would make this process panic.
func simulatorPanicked(rec *results.Record) bool {
	return rec.Problem == search.PanicRecord("").Problem
}

// shrink reduces a plan within two thirds of the finding's share, and returns the result.
func (r *runner) shrink(f *Find, whole *scenarios.PlanFile, o search.Shrinking, share time.Duration) (*scenarios.PlanFile, error) {
	ctx, cancel := within(r.ctx, share*2/3)
	defer cancel()
	o.Context, o.Jobs = ctx, r.Jobs
	o.Base.Limits.MaxMem = r.MaxMem
	s, err := search.Shrink(whole, o)
	if errors.Is(err, search.ErrNotFailing) || errors.As(err, new(scenarios.Stopped)) {
		f.Unshrunk = err.Error()
		return whole, nil
	}
	if err != nil {
		return nil, err
	}
	f.Shrunk = s
	return s.Plan, nil
}

// save writes the finding's folder: the plan and its record, the explanation, and the unshrunk plan.
func (r *runner) save(f *Find, plan *scenarios.PlanFile, whole []byte, rec *results.Record, share time.Duration) error {
	f.Dir = filepath.Join(r.Out, findsName, f.Name)
	f.Replay = replayCommand(filepath.Join(f.Dir, results.PlanName))
	if f.Line == "" {
		f.Line, f.onlyPlan = f.Replay, true
	}
	if f.onlyPlan && f.Shrunk != nil {
		f.Line = replayCommand(filepath.Join(f.Dir, unshrunkName))
	}
	left := whole
	if f.Shrunk != nil {
		var err error
		if left, err = f.Shrunk.Bytes(f.Run); err != nil {
			return err
		}
		o, err := savingLog(plan, f.Dir)(scenarios.Settings{Limits: scenarios.Limits{MaxEvents: search.SweepEvents}})
		if err != nil {
			return err
		}
		rec = &o.Record
	}
	if err := rec.Save(f.Dir, left); err != nil {
		return err
	}
	if f.Shrunk != nil {
		if err := errors.Join(results.WriteFile(filepath.Join(f.Dir, unshrunkName), whole), f.saveRobust()); err != nil {
			return err
		}
	}
	if rec.Problem.Hung() || simulatorPanicked(rec) {
		f.Untold = f.Unshrunk
		return nil
	}
	if rec.Outcome == results.Unknown && !rec.Repeatable() {
		f.Untold = "the run reached a limit before anything failed"
		return nil
	}
	return r.explain(f, plan, rec, share)
}

// saveRobust writes the larger plan that depends less on the network seed, if shrinking has left one.
func (f *Find) saveRobust() error {
	if f.Shrunk.Robust == nil {
		return nil
	}
	text, err := f.Shrunk.Robust.Bytes(f.Run)
	if err != nil {
		return err
	}
	return results.WriteFile(filepath.Join(f.Dir, robustName), derived.WithChecksum(text))
}

// savingLog returns a function that runs a plan, and writes the log of its external nodes to a folder. The log of a run that
// was stopped is incomplete, and is left out.
func savingLog(plan *scenarios.PlanFile, dir string) func(scenarios.Settings) (*scenarios.Outcome, error) {
	return func(set scenarios.Settings) (*scenarios.Outcome, error) {
		o, err := plan.Run(set)
		if err != nil || len(o.Evidence[external.LogName]) == 0 || o.Record.Outcome == results.Unknown {
			return o, err
		}
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return nil, err
		}
		return o, results.WriteFile(filepath.Join(dir, external.LogName), o.Evidence[external.LogName])
	}
}

// Points in time and seeds per point for the likelihood, which is computed only if there is time.
const (
	moments = 8
	tries   = 6
)

func (r *runner) explain(f *Find, plan *scenarios.PlanFile, rec *results.Record, share time.Duration) error {
	if share < 0 {
		f.Untold = reserveSpent
		return nil
	}
	hasBase := r.Base != nil && f.difference == nil && rec.Outcome == results.Fail && !scenarios.IsExternal(plan.Scenario) && r.buildBase() == nil
	ctx, cancel := within(r.ctx, share/3)
	defer cancel()
	o := explain.Options{Checker: f.Kind.Checker, Parted: f.difference, Moments: moments, Tries: tries, Jobs: r.Jobs}
	if v, ok := rec.Failure(f.Kind.Checker); ok && v.FirstViolation().Property != f.Kind.Reason {
		o.Checker = f.Kind.Name() // an earlier violation of this checker is a known failure
	}
	if f.difference != nil || share > 0 && time.Duration(rec.Cost.Wall)*moments*tries/time.Duration(r.Jobs) > share/6 {
		o.Moments = 0
	}
	var director *search.Director
	if r.directs() {
		director, o.ChangedLines = r.director, r.director.ChangedLines(ctx)
	}
	if hasBase {
		o.FirstDifference = r.base.FirstDifference(ctx, director)
	}
	o.Set.Limits.MaxMem = r.MaxMem
	o.Set.Stop = stopWith(ctx, "its share of the budget was used up")
	story, err := explain.Run(savingLog(plan, f.Dir), o)
	if err != nil { // the finding is reported without an explanation
		f.Untold = err.Error()
		return nil
	}
	f.explanation = triage.Explained(story)
	f.Story = f.explanation.Text
	page, err := story.Page(f.Run)
	if err != nil {
		return err
	}
	return errors.Join(results.WriteFile(filepath.Join(f.Dir, explainName), page), results.WriteFile(filepath.Join(f.Dir, storyName), []byte(f.Story)))
}

// Text formats a finding for a terminal.
func (f *Find) Text() string {
	var b strings.Builder
	b.WriteString(results.Row(fmt.Sprintf("%-8s", f.label()), f.reason()))
	if f.where() != "" {
		fmt.Fprintln(&b, "at      "+logtext.OneLine(f.where()))
	}
	b.WriteString(results.Row("found   ", f.Found()))
	for _, why := range f.also {
		b.WriteString(results.Row("also    ", why))
	}
	if f.Expired != "" {
		b.WriteString(results.Row("expired ", f.Expired))
	}
	if f.OnBase != "" {
		b.WriteString(results.Row("base    ", f.OnBase))
	}
	b.WriteString(results.Row("shrunk  ", f.ShrinkText()))
	switch {
	case f.Story != "":
		b.WriteString(f.Story)
	default:
		b.WriteString(results.Row("story   ", "none: "+f.Untold))
	}
	fmt.Fprintln(&b, "first   "+logtext.OneLine(f.Line))
	fmt.Fprintln(&b, "replay  "+logtext.OneLine(f.Replay))
	return b.String()
}

// where returns the file and line of a failed step or assertion, or "".
func (f *Find) where() string {
	if f.source == "" || f.line == 0 {
		return ""
	}
	return fmt.Sprintf("%s:%d", f.source, f.line)
}

// reason returns the checker and its message.
func (f *Find) reason() string {
	return results.Attribute(f.Kind.Checker, strings.TrimPrefix(f.Why, f.Kind.Checker+": "))
}

// label returns the finding's outcome, "older" for an older finding, or "changed" for a change of behaviour.
func (f *Find) label() string {
	if f.older {
		return "older"
	}
	if f.difference != nil {
		return "changed"
	}
	return string(f.Outcome)
}

// Found says where, when and how often the failure was found.
func (f *Find) Found() string {
	text := f.firstFound()
	if f.Times > 1 {
		text += fmt.Sprintf("; %d runs failed this way", f.Times)
	}
	return text
}

func (f *Find) firstFound() string {
	return fmt.Sprintf("in %s, %s, after %s and %s of CPU", f.Phase, f.Run, plural.Count(f.Runs, "run"), results.Span(results.Seconds(f.CPU)))
}

// ShrinkText says how far the plan was shrunk.
func (f *Find) ShrinkText() string {
	if f.Shrunk == nil {
		return "no: " + f.Unshrunk
	}
	luck := "stable"
	if f.Shrunk.Fragile() {
		luck = "fragile"
	}
	how := f.Shrunk.Luck()
	if robust := f.Shrunk.Robust; robust != nil {
		how += fmt.Sprintf("; the larger %s %s", robustName, robust.Luck())
	}
	if f.difference != nil {
		how = strings.ReplaceAll(how, "fails", "differs")
	}
	return fmt.Sprintf("to %s; from %s; took %s; %s: %s", f.Shrunk.After, f.Shrunk.Before, f.Shrunk.Effort(), luck, how)
}
