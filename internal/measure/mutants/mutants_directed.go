package mutants

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/source/gobuild"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// This file measures directed search: it treats each mutant as a commit, and searches for it with and without direction.

// compareSearches builds the mutants into one command and one child, with probes in their switched copies.
func (w *mutantBuilder) compareSearches(list []Mutant, opts Options, g GeneratedOptions) (*GeneratedReport, error) {
	list = slices.DeleteFunc(list, func(m Mutant) bool { return !w.standsForCommit(&m) })
	if len(list) == 0 {
		return nil, errors.New("--directed needs mutants that change only bodies of the node's functions, and that a checker catches")
	}
	list = sampleMutants(list, g)
	node, err := change.Read(w.Root)
	if err != nil {
		return nil, err
	}
	checker := change.NewChecker(node, w.GoCommand)
	changes := map[string]*change.Change{}
	var variants []functionVariant
	for _, m := range list {
		c, probedVariants, err := m.asCommit(w.Root, checker)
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
	inorder.Each(len(list), opts.Jobs, func(i int) {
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
	r.Interrupted = w.Ctx.Err() != nil
	return r, nil
}

// standsForCommit reports whether a mutant is a bug of the simulated node that a checker catches, and can be switched on.
func (w *mutantBuilder) standsForCommit(m *Mutant) bool {
	outsideNode := func(e MutantEdit) bool { return !change.IsSimulated(e.File) }
	if m.CaughtBy == search.Ledger || m.CaughtBy == search.Panic || slices.ContainsFunc(m.edits(), outsideNode) {
		return false
	}
	return len(m.variants(w.Root)) > 0 && !w.suiting(*m).Cgo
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

func (w *mutantBuilder) switchedChild() string { return filepath.Join(w.Temp, "switched-child.exe") }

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
	why, err := w.Compile(w.switchedChild(), files, "build", search.ChildPackage, "-tags", gobuild.NoGPU, "-ldflags", "-s -w")
	if why != "" {
		return fmt.Errorf("the node does not compile with probes: %s", gobuild.FirstError(why))
	}
	return err
}

// directAt makes a directed search until a run fails that passes without the mutant.
func (w *mutantBuilder) directAt(m *Mutant, c *change.Change, g GeneratedOptions) GeneratedFate {
	mutated, child := w.activating(m.Name).within(g), w.switchedChild()
	trial := search.DirectedTrial{
		Change: c, Seed: g.Seed, Generator: g.Generator, Corpus: g.Corpus, Runs: g.Runs, CPU: mutated.cpu,
		Changed:   func() *exec.Cmd { return mutated.command(w.Ctx, w.Root, child) },
		Unchanged: func() *exec.Cmd { return w.command(w.Ctx, w.Root, child) },
	}
	r, err := trial.Run(w.Ctx)
	f := GeneratedFate{Name: m.Name, Seed: g.Seed, CPU: results.Seconds(r.CPU)}
	switch {
	case w.Ctx.Err() != nil:
		f.Status, f.Why = Undone, "interrupted"
	case err != nil:
		f.Status, f.Why = Undone, err.Error()
	case r.Found == nil:
		f.Status, f.Why = Survived, r.Summary.RunsText()
	default:
		run := r.Found
		kind := search.Failures(run.Record)[0]
		f.Status, f.Run, f.Events = Killed, run.Number, run.Record.Events
		f.Why = fmt.Sprintf("%s: %s", run.Name, results.Attribute(kind.Checker, kind.Why(run.Record)))
	}
	return f
}
