package mutants

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Statuses that only generated mutants can have.
const (
	Hung       Status = "hung"       // stopped at a work limit that the original is far below; counts as killed
	Equivalent Status = "equivalent" // survived, and an explanation says why it cannot be detected
	Broken     Status = "broken"     // type-checks, but the go command rejects it; not counted
)

// UnitTests is the AutoFate.By entry of an edit that unit tests killed. They run before the scenarios.
const UnitTests = "unit tests"

// AutoOptions configures AutoMutants.
type AutoOptions struct {
	Context   context.Context
	Sample    int     // edits per package
	Seed      uint64  // selects the sample
	Seeds     int     // each scenario runs with seeds 1..Seeds
	Score     float64 // percent that each package must reach
	SkipTests bool    // run only the scenarios
	DryRun    bool    // sample the edits, but test none
	Explained string  // file of equivalent mutants; optional
	History   string  // file of known results, to which new ones are appended; optional
	Jobs      int     // parallel jobs; 0 means one per core
	Say       func(string)
}

// AutoFate is the result of testing one edit.
type AutoFate struct {
	Site
	Package  string   `json:"package"`
	Status   Status   `json:"status"`
	By       []string `json:"by"`                 // unit tests, or the checkers that failed
	Scenario string   `json:"scenario,omitempty"` // the scenario that detected it
	Nodes    int      `json:"nodes,omitempty"`
	Seed     int      `json:"seed,omitempty"`
	Why      string   `json:"why"`
	Find     string   `json:"find"` // as written in a mutant file or an explanation
	Replace  string   `json:"replace"`
	CPU      float64  `json:"cpu_s"` // tests and runs, excluding builds
	Key      string   `json:"key"`   // hash of the edit, its package and the test settings
	Tree     string   `json:"tree"`  // hash of all sources that could detect the edit
	Known    bool     `json:"known"` // taken from the history
}

// AutoMutants applies a seeded sample of mutation operators to each package. It checks whether the package's unit tests
// detect each edit, or else a checker in one of a fixed set of scenarios. An error means that the options, files or
// setup are wrong.
func AutoMutants(packages []string, o AutoOptions) (AutoReport, error) {
	started := time.Now()
	if o.Context == nil {
		o.Context = context.Background()
	}
	w, err := newMutantBuilder(o.Context)
	if err != nil {
		return AutoReport{}, err
	}
	defer os.RemoveAll(w.Temp)
	a := autoRunner{mutantBuilder: w, AutoOptions: o, scenarioList: detectionScenarios(), packages: map[string]*sourcePackage{}}
	a.baselineDigests = sync.OnceValues(a.runBaseline)
	w.limits = limits{2_000_000, 20 * time.Second, 8 << 10} // the detection scenarios need at most 100,000 events and 2 s
	if o.Explained != "" {
		if a.explained, err = ReadExplained(w.Root, o.Explained); err != nil {
			return AutoReport{}, err
		}
	}
	r := AutoReport{Sample: o.Sample, Seed: o.Seed, Score: o.Score}
	for _, dir := range packages {
		p, err := w.open(dir)
		if err != nil {
			return r, err
		}
		if slices.ContainsFunc(r.Packages, func(s AutoScore) bool { return s.Package == p.dir }) {
			return r, fmt.Errorf("package %s is named twice", p.dir)
		}
		a.packages[p.dir] = p
		r.Packages = append(r.Packages, AutoScore{Package: p.dir, Sites: len(p.sites)})
		for _, s := range p.sample(o.Seed, o.Sample) {
			r.Edits = append(r.Edits, AutoFate{Site: s, Package: p.dir})
		}
	}
	if err = a.describe(r.Edits); err == nil && !o.DryRun {
		err = a.testAll(r.Edits)
	}
	r.Interrupted = o.Context.Err() != nil
	if err != nil && !r.Interrupted {
		return r, err
	}
	r.DryRun = o.DryRun
	r.score()
	r.Took = results.Seconds(time.Since(started).Round(time.Millisecond))
	return r, nil
}

// autoRunner tests generated mutants.
type autoRunner struct {
	*mutantBuilder
	AutoOptions
	explained       []Explained
	history         *autoHistory
	packages        map[string]*sourcePackage   // by directory
	compiled        map[string]*compiledPackage // packages that have edits to test
	scenarioList    []Mutant                    // see detectionScenarios
	baselineDigests func() ([]string, error)    // digest of each run on the unmutated source, computed once
}

// describe fills in each edit's Find and Replace.
func (a *autoRunner) describe(edits []AutoFate) error {
	for i := range edits {
		source, err := os.ReadFile(filepath.Join(a.Root, filepath.FromSlash(edits[i].File)))
		if err != nil {
			return err
		}
		edits[i].Find, edits[i].Replace = edits[i].unique(source)
	}
	return nil
}

// testAll tests the edits in parallel, reusing results from the history. The unmutated source must pass everything.
func (a *autoRunner) testAll(edits []AutoFate) (err error) {
	if a.history, err = openAutoHistory(a.Root, a.History, a.settingsKey()); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, a.history.close()) }()
	var todo []int
	for i := range edits {
		f := &edits[i]
		text, err := os.ReadFile(filepath.Join(a.Root, filepath.FromSlash(f.File)))
		if err != nil {
			return err
		}
		source := f.apply(text)
		if k := slices.IndexFunc(a.explained, func(e Explained) bool { return e.File == f.File && bytes.Equal(e.source, source) }); k >= 0 {
			f.Status, f.Why = Equivalent, a.explained[k].Why
			continue
		}
		if err := a.history.lookup(f, source); err != nil {
			return err
		}
		if !f.Known {
			todo = append(todo, i)
		}
	}
	if len(todo) == 0 {
		return nil
	}
	if err := a.compilePackages(edits, todo); err != nil {
		return err
	}
	errs := make([]error, len(todo))
	inorder.Each(len(todo), a.Jobs, func(k int) {
		f := &edits[todo[k]]
		if a.Ctx.Err() != nil {
			f.Status, f.Why = Undone, "interrupted"
			return
		}
		if a.Say != nil {
			a.Say(f.Site.String())
		}
		if errs[k] = a.testEdit(f); f.Status != Undone {
			errs[k] = errors.Join(errs[k], a.history.add(*f))
		}
	})
	return errors.Join(errs...)
}

// settingsKey encodes the settings that a result depends on, apart from the sources.
func (a *autoRunner) settingsKey() string {
	return fmt.Sprintf("tests %t, seeds %d", !a.SkipTests, a.Seeds)
}
