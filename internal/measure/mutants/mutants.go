package mutants

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/input/folder"
	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Options configures Mutants. The zero value runs every mutant in the directory and skips the baseline.
type Options struct {
	Context  context.Context // cancels the run; may be nil
	Only     []string        // mutant names; empty means all
	In       []string        // only the mutants of these files and folders; empty means all
	Share    string          // i/n: every n-th mutant by name, starting at i mod n
	Jobs     int             // parallel jobs; 0 means one per core
	Baseline bool            // first check that the unmutated binary passes every run
	Against  string          // detections file to compare with
	Keep     string          // detections file to write, if all mutants were killed
	Say      func(string)    // receives one-line progress messages

	// BaselineAtKill runs the baseline after the mutants, and only at the seed that decided each. That proves the same
	// kills with fewer runs.
	BaselineAtKill bool
}

// Mutants builds the command with each mutant in dir, without modifying the source tree, runs the mutant's scenario,
// and reports whether the predicted checker caught it. An error means that a file, the options or the setup are wrong.
func Mutants(dir string, opts Options) (Report, error) {
	started := time.Now()
	list, err := Folder(dir)
	if err != nil {
		return Report{}, err
	}
	if list, err = selectMutants(list, opts); err != nil {
		return Report{}, err
	}
	if i := slices.IndexFunc(list, func(m Mutant) bool { return m.predictsNothing() }); i >= 0 {
		return Report{}, fmt.Errorf("%s: %s has no scenario and no caught_by: add them, or give --generated", dir, list[i].Name)
	}
	list, leftOut := withoutRuledOut(list)
	waivers, err := conformance.Waivers()
	if err != nil {
		return Report{}, err
	}
	list, retired := withoutRetired(list, waivers)
	if opts.Context == nil {
		opts.Context = context.Background()
	}
	w, err := newMutantBuilder(opts.Context)
	if err != nil {
		return Report{}, err
	}
	defer os.RemoveAll(w.Temp)
	say := opts.Say
	if say == nil {
		say = func(string) {}
	}
	r := Report{Dir: dir, Checkers: append(search.Judges(), search.Ledger, search.Panic), LeftOut: leftOut}
	if w.switched, err = w.buildSwitched(list, Lean); err != nil && opts.Context.Err() == nil {
		return r, err
	}
	if opts.Baseline && !opts.BaselineAtKill {
		say("the unmutated binary")
		if r.Runs, r.Red, err = w.baseline(list, permittedRuns(list), opts.Jobs); err != nil {
			return r, err
		}
	}
	if len(r.Red) == 0 {
		r.Mutants = make([]Fate, len(list))
		inorder.Each(len(list), opts.Jobs, func(i int) {
			say(list[i].Name)
			r.Mutants[i] = w.testMutant(&list[i])
			r.Mutants[i].Cells = cells(&r.Mutants[i], r.Checkers)
		})
	}
	if opts.Baseline && opts.BaselineAtKill && opts.Context.Err() == nil {
		say("the unmutated binary")
		if r.Runs, r.Red, err = w.baseline(list, decidingRuns(list, r.Mutants), opts.Jobs); err != nil {
			return r, err
		}
	}
	r.Mutants = append(r.Mutants, retired...)
	if len(r.Red) > 0 {
		r.Mutants = nil // a run that fails anyway kills nothing
	}
	r.Detection = detection(r.Mutants)
	r.Interrupted = opts.Context.Err() != nil
	r.Took = results.Seconds(time.Since(started).Round(time.Millisecond))
	if opts.Against != "" && !r.Interrupted {
		kept, err := ReadDetections(opts.Against)
		if err != nil {
			return r, err
		}
		r.Against, r.Missing = kept.compare(r.Mutants)
	}
	if opts.Keep != "" && r.ExitCode() == 0 {
		return r, saveDetections(opts.Keep, r.Mutants, len(opts.Only)+len(opts.In) == 0 && opts.Share == "" && len(leftOut)+r.Count(Retired) == 0)
	}
	return r, nil
}

// Folder reads all mutants in a directory, sorted by name.
func Folder(dir string) ([]Mutant, error) {
	listing, err := folder.YAML.List(dir)
	if err != nil {
		return nil, err
	}
	files := listing.Files()
	if len(files) == 0 {
		return nil, fmt.Errorf("%s has no *.yaml or *.yml files", dir)
	}
	var list []Mutant
	errs := []error{folder.YAML.DistinctStems(files)}
	for _, f := range files {
		m, err := ReadMutant(f)
		list, errs = append(list, m), append(errs, err)
	}
	return list, errors.Join(errs...)
}

// selectMutants applies Options.Only, Options.In and then Options.Share.
func selectMutants(list []Mutant, opts Options) ([]Mutant, error) {
	if len(opts.Only) > 0 {
		for _, name := range opts.Only {
			if !slices.ContainsFunc(list, func(m Mutant) bool { return m.Name == name }) {
				return nil, fmt.Errorf("there is no mutant %q", name)
			}
		}
		list = slices.DeleteFunc(list, func(m Mutant) bool { return !slices.Contains(opts.Only, m.Name) })
	}
	for _, path := range opts.In {
		if !slices.ContainsFunc(list, func(m Mutant) bool { return m.isIn(path) }) {
			return nil, fmt.Errorf("no mutant edits a file in %q: give a path from the module's root, such as node/launcher", path)
		}
	}
	if len(opts.In) > 0 {
		list = slices.DeleteFunc(list, func(m Mutant) bool { return !slices.ContainsFunc(opts.In, m.isIn) })
	}
	if opts.Share == "" {
		return list, nil
	}
	a, b, ok := strings.Cut(opts.Share, "/")
	i, errA := strconv.ParseUint(a, 10, 32)
	n, errB := strconv.ParseUint(b, 10, 32)
	if !ok || errA != nil || errB != nil || n == 0 {
		return nil, fmt.Errorf("shard %q: write I/N, as in 3/8", opts.Share)
	}
	var some []Mutant
	for k := range list {
		if uint64(k)%n == i%n {
			some = append(some, list[k])
		}
	}
	return some, nil
}

// withoutRuledOut removes the mutants whose scenario this build or GPU=off rules out, and names each with the reason.
func withoutRuledOut(list []Mutant) (rest []Mutant, leftOut []string) {
	for _, m := range list {
		if why := scenarios.RuledOut(m.Scenario); why != "" {
			leftOut = append(leftOut, m.Name+": "+why)
		} else {
			rest = append(rest, m)
		}
	}
	return rest, leftOut
}

func (m *Mutant) untestedFate() Fate {
	return Fate{Name: m.Name, About: m.About, File: m.File, Scenario: m.Scenario, CaughtBy: m.CaughtBy, Predicted: m.Property, Silent: m.Silent}
}

// testMutant builds a mutant and runs its seeds until it is caught.
func (w *mutantBuilder) testMutant(m *Mutant) (f Fate) {
	f = m.untestedFate()
	started := time.Now()
	defer func() { f.Took = results.Seconds(time.Since(started).Round(time.Millisecond)) }()
	binary := filepath.Join(w.Temp, m.Name)
	if w.switched[m.Name] {
		binary, w = w.switchedBinary(), w.activating(m.Name)
	} else {
		defer os.Remove(binary)
		f.Status, f.Why = w.buildAlone(binary, m, Lean)
		if f.Status != "" {
			return f
		}
	}
	whyRetired := ""
	for seed := 1; seed <= m.seeds() && (f.Status == "" || f.Status == Survived || f.Status == green); seed++ {
		r := w.run(binary, m.line(seed))
		if w.Ctx.Err() != nil {
			f.Status, f.Why = Undone, "interrupted"
			return f
		}
		f.Seed, f.Replay = seed, "lgos-sim "+shell.Join(m.line(seed))
		f.CPU += results.Seconds(r.cpu)
		if f.Status, f.By, f.Why = verdict(m, r.record, r.output); f.Status == Killed {
			f.Property = catchingProperty(m, r.record)
		}
		whyRetired = cmp.Or(whyRetired, m.whyRetiredIn(r.record))
	}
	isUncaught := f.Status == Survived || f.Status == Wrong && !slices.Contains(f.By, m.CaughtBy)
	if isUncaught && whyRetired != "" {
		f.Status, f.Why = Retired, whyRetired
	}
	if f.Status != Killed {
		return f
	}
	switch why := w.checkControls(m, binary, &f); {
	case w.Ctx.Err() != nil:
		f.Status, f.Why = Undone, "interrupted"
	case why != "":
		f.Status, f.Why = Wrong, why
	case !strings.Contains(f.Why, m.Says):
		f.Status, f.Why = Wrong, fmt.Sprintf("the failure must say %q, but says: %s", m.Says, f.Why)
	}
	return f
}

// buildAlone builds a binary with one mutant. It returns a status only if that fails.
func (w *mutantBuilder) buildAlone(binary string, m *Mutant, tags ...string) (_ Status, why string) {
	sources, why := m.apply(w.Root)
	if why != "" {
		return Stale, why
	}
	builder := w.suiting(*m)
	builder.Discard = true
	why, err := builder.build(binary, m.Name, sources, tags...)
	switch {
	case err != nil:
		return Undone, err.Error()
	case why != "":
		return Stale, "it does not compile: " + why
	}
	return "", ""
}

// unmutatedBinary returns a binary without an active mutant. If all the mutants share one build, that serves.
func (w *mutantBuilder) unmutatedBinary(list []Mutant) (string, error) {
	if len(list) > 0 && len(w.switched) == len(list) {
		return w.switchedBinary(), nil
	}
	binary := filepath.Join(w.Temp, "unmutated")
	why, err := w.suiting(list...).build(binary, "", nil, Lean)
	if err != nil || why != "" {
		return "", errors.Join(err, fmt.Errorf("the unmutated command does not compile: %s", why))
	}
	return binary, nil
}

// permittedRuns returns the command line of each mutant at each seed that may kill it.
func permittedRuns(list []Mutant) (lines [][]string) {
	for i := range list {
		for seed := 1; seed <= list[i].seeds(); seed++ {
			lines = append(lines, list[i].line(seed))
		}
	}
	return lines
}

// decidingRuns returns the command line of each mutant's last run. A mutant that could not be built has none.
func decidingRuns(list []Mutant, fates []Fate) (lines [][]string) {
	for i := range list {
		if fates[i].Seed > 0 {
			lines = append(lines, list[i].line(fates[i].Seed))
		}
	}
	return lines
}

// baseline runs each distinct command line on the unmutated binary. It returns the number of runs and those that failed.
func (w *mutantBuilder) baseline(list []Mutant, commands [][]string, jobs int) (runs int, failed []string, err error) {
	binary, err := w.unmutatedBinary(list)
	if err != nil {
		return 0, nil, err
	}
	lines := map[string][]string{}
	for _, args := range commands {
		lines[strings.Join(args, " ")] = args
	}
	all := slices.Sorted(maps.Keys(lines))
	reasons := make([]string, len(all))
	inorder.Each(len(all), jobs, func(i int) {
		if w.Ctx.Err() != nil {
			return
		}
		r := w.run(binary, lines[all[i]])
		if r.record == nil {
			reasons[i] = r.output
		} else if g := r.record.Grade(); g.Outcome != results.Pass {
			reasons[i] = results.Attribute(g.Name, g.Why)
		}
	})
	for i, why := range reasons {
		if why != "" {
			failed = append(failed, "lgos-sim "+all[i]+": "+why)
		}
	}
	return len(all), failed, w.Ctx.Err()
}

func sorted(m map[string]string) []string { return slices.Sorted(maps.Keys(m)) }
