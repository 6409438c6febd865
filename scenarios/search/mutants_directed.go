package search

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// This file measures directed search: it treats each mutant as a commit, and searches for it with and without direction.

// compareSearches builds the mutants into one command and one child, with probes in their switched copies.
func (w *mutantBuilder) compareSearches(list []Mutant, opts Options, g GeneratedOptions) (*GeneratedReport, error) {
	list = slices.DeleteFunc(list, func(m Mutant) bool { return !w.standsForCommit(&m) })
	if len(list) == 0 {
		return nil, errors.New("--directed needs mutants that change only bodies of the node's functions, and that a checker catches")
	}
	list = sampleMutants(list, g)
	node, err := change.Read(w.root)
	if err != nil {
		return nil, err
	}
	checker := change.NewChecker(node, w.goCommand)
	changes := map[string]*change.Change{}
	var variants []functionVariant
	for _, m := range list {
		c, probedVariants, err := m.asCommit(w.root, checker)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", m.Name, err)
		}
		changes[m.Name] = c
		variants = append(variants, probedVariants...)
	}
	err = w.buildWithChild(variants)
	if err != nil {
		return nil, err
	}
	r := g.newReport(len(list))
	r.Directed = make([]GeneratedFate, len(list))
	parallel(len(list), opts.Jobs, func(i int) {
		m, own := &list[i], g
		own.Seed += uint64(i) // or one lucky run would decide for many mutants
		if opts.Say != nil {
			opts.Say(m.Name)
		}
		if !w.switched[m.Name] {
			r.Mutants[i] = GeneratedFate{Name: m.Name, Status: Undone, Why: "its switched copy does not compile"}
			r.Directed[i] = r.Mutants[i]
			return
		}
		if !g.SkipSweep {
			r.Mutants[i] = w.sweepMutant(m, w.switchedBinary(), own)
		}
		r.Directed[i] = w.directAt(m, changes[m.Name], own)
	})
	if g.SkipSweep {
		r.Mutants, r.Directed = r.Directed, nil
	}
	r.Interrupted = w.ctx.Err() != nil
	return r, nil
}

// standsForCommit reports whether a mutant is a bug of the simulated node that a checker catches, and can be switched on.
func (w *mutantBuilder) standsForCommit(m *Mutant) bool {
	outsideNode := func(e MutantEdit) bool { return !change.IsSimulated(e.File) }
	if m.CaughtBy == Ledger || m.CaughtBy == Panic || slices.ContainsFunc(m.edits(), outsideNode) {
		return false
	}
	return len(m.variants(w.root)) > 0 && !w.suiting(*m).cgo
}

// asCommit returns the blocks that a mutant changes, and its functions with a probe in each of those. All mutants number their
// probes from 0, since only one is active in a process.
func (m *Mutant) asCommit(root string, checker *change.Checker) (*change.Change, []functionVariant, error) {
	after, why := m.apply(root)
	if why != "" {
		return nil, nil, errors.New(why)
	}
	before := change.Sources{}
	for name := range after {
		source, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(name)))
		if err != nil {
			return nil, nil, err
		}
		before[name] = source
	}
	c, err := change.Between(before, maps.Clone(after))
	if err != nil {
		return nil, nil, err
	}
	_ = c.ProbeExpressions(checker) // it fails if the mutant does not compile, which the build reports
	overlay := c.Overlay()
	for name, source := range overlay {
		after[name] = bytes.Replace(source, []byte(change.ProbeImport), nil, 1) // the switched file gets it instead
	}
	variants := m.variantsIn(root, after)
	for i, v := range variants {
		variants[i].probed = overlay[v.file] != nil
	}
	return c, variants, nil
}

func (w *mutantBuilder) switchedChild() string { return filepath.Join(w.temp, "switched-child.exe") }

// buildWithChild builds the switched command, and a child for directed searches from the same packages.
func (w *mutantBuilder) buildWithChild(variants []functionVariant) error {
	names, files, err := w.buildVariants(variants, 1)
	if err != nil {
		return err
	}
	if names == nil {
		return errors.New("the node does not compile with these mutants")
	}
	w.switched = names
	why, err := w.compile(w.switchedChild(), files, "build", probed.ChildPackage, "-tags", noGPU, "-ldflags", "-s -w")
	if why != "" {
		return fmt.Errorf("the node does not compile with probes: %s", firstCompilerError(why))
	}
	return err
}

// directorFor returns a director whose children have this builder's mutant and limits.
func (w *mutantBuilder) directorFor(c *change.Change, g GeneratedOptions) *Director {
	swarm := Swarm{Seed: g.Seed, Generator: cmp.Or(g.Generator, NewestGenerator), Set: enforceAll()}
	d := newDirector(DirectedOptions{Swarm: swarm, Since: "the unmutated node", Corpus: g.Corpus, Jobs: 1}, c)
	d.children.Binary = w.switchedChild()
	d.children.Command = func(binary string) *exec.Cmd { return w.command(w.ctx, w.root, binary) }
	return d
}

// directAt makes a directed search until a run fails that passes without the mutant. Its CPU time includes choosing the runs.
func (w *mutantBuilder) directAt(m *Mutant, c *change.Change, g GeneratedOptions) GeneratedFate {
	runtime.LockOSThread() // Search chooses the runs on this goroutine
	defer runtime.UnlockOSThread()
	mutated := w.activating(m.Name).within(g)
	d, unmutated := mutated.directorFor(c, g), w.directorFor(c, g)
	defer unmutated.children.Close()
	ctx, stop := context.WithCancel(w.ctx)
	defer stop()
	began, outOfTime := threadTime(), false
	d.execute = func(ctx context.Context, q probed.Request) (*probed.Result, error) {
		r, err := d.children.Run(ctx, q)
		if errors.Is(err, probed.ErrNoResult) {
			outOfTime = true
		}
		return r, err
	}
	used := func() time.Duration {
		if outOfTime {
			return mutated.cpu
		}
		return d.cpu() + threadTime() - began
	}
	f := GeneratedFate{Name: m.Name, Seed: g.Seed, Status: Survived}
	search := DirectedSearch{Runs: g.Runs, Ahead: 1}
	search.Tick = func() {
		if used() >= mutated.cpu {
			stop()
		}
	}
	search.Found = func(run *DirectedRun) bool {
		if ctx.Err() != nil || unmutated.fails(w.ctx, run.Plan) {
			return true
		}
		kind := Failures(run.Record)[0]
		f.Status, f.Run, f.Events = Killed, run.Number, run.Record.Events
		f.Why = fmt.Sprintf("%s: %s", run.Name, results.Attribute(kind.Checker, kind.Why(run.Record)))
		return false
	}
	err := d.Search(ctx, search)
	f.CPU = results.Seconds(used())
	switch summary := d.Summary(); {
	case w.ctx.Err() != nil:
		f.Status, f.Why = Undone, "interrupted"
	case err != nil:
		f.Status, f.Why = Undone, err.Error()
	case f.Status == Survived:
		f.Why = summary.RunsText()
	}
	return f
}

// fails reports whether a plan fails in a director's build, or gives no result there.
func (d *Director) fails(ctx context.Context, plan []byte) bool {
	r, err := d.probe(ctx, probed.Request{Plan: plan, Limits: scenarios.Limits{MaxEvents: SweepEvents}, Brief: true})
	return err != nil || r.Record.Outcome == results.Fail
}
