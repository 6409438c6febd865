package mutants

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/internal/text/filename"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// GeneratedOptions configures GeneratedMutants.
type GeneratedOptions struct {
	Runs  int     // the most for one mutant
	Seed  uint64  // of each mutant's sweep
	Score float64 // the percentage of the mutants that must be killed

	Generator int // its version; 0 means the newest

	Sample int           // test only so many mutants, which Seed selects; 0 means all
	CPU    time.Duration // the most for one search; 0 means 10 minutes for each of its processes

	// Directed also treats each mutant as a commit, and makes a directed search for it, which reads Corpus. Only the mutants of the
	// node that a checker catches and that can share a binary take part, and each has a seed of its own.
	Directed  bool
	Corpus    string
	SkipSweep bool // make only the directed searches, whose results are then the report's Mutants
}

// GeneratedFate is the result of a sweep with one mutant.
type GeneratedFate struct {
	Name   string          `json:"name"`
	Status Status          `json:"status"`
	Run    int             `json:"run"` // the number of the run that killed it
	Why    string          `json:"why"`
	CPU    results.Seconds `json:"cpu_s"` // of the sweep

	Seed   uint64 `json:"seed"`             // of the sweep
	Events uint64 `json:"events,omitempty"` // of the run that killed it
}

// GeneratedReport says which mutants generated runs have killed.
type GeneratedReport struct {
	Runs        int             `json:"runs"`
	Seed        uint64          `json:"seed"`
	Required    float64         `json:"required_percent"`
	Mutants     []GeneratedFate `json:"mutants"`
	Interrupted bool            `json:"interrupted"`

	CPU      results.Seconds `json:"cpu_s,omitempty"`    // the limit of each search
	Directed []GeneratedFate `json:"directed,omitempty"` // the results of directed search, in the order of Mutants
	Retired  []GeneratedFate `json:"retired,omitempty"`  // mutants whose predicted rule the build waives; they are not in the score
}

// GeneratedMutants measures the generator: it ignores each mutant's scenario, and sweeps until a run fails. That run must not
// fail without the mutant. Harmless edits, and those that show only beside another build, are left out.
func GeneratedMutants(dir string, opts Options, g GeneratedOptions) (*GeneratedReport, error) {
	list, err := Folder(dir)
	if err != nil {
		return nil, err
	}
	list = slices.DeleteFunc(list, func(m Mutant) bool { return m.CaughtBy == harmless || m.Against != "" })
	list, err = selectMutants(list, opts)
	if err != nil {
		return nil, err
	}
	waivers, err := conformance.Waivers()
	if err != nil {
		return nil, err
	}
	list, retired := withoutRetired(list, waivers)
	r, err := sweepMutants(list, opts, g)
	if err != nil {
		return nil, err
	}
	for _, f := range retired {
		r.Retired = append(r.Retired, GeneratedFate{Name: f.Name, Status: Retired, Why: f.Why})
	}
	return r, nil
}

func sweepMutants(list []Mutant, opts Options, g GeneratedOptions) (*GeneratedReport, error) {
	if opts.Context == nil {
		opts.Context = context.Background()
	}
	w, err := newMutantBuilder(opts.Context)
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(w.Temp)
	if g.Directed {
		return w.compareSearches(list, opts, g)
	}
	list = sampleMutants(list, g)
	w.switched, err = w.buildSwitched(list)
	if err != nil {
		return nil, err
	}
	unmutated := w.switchedBinary()
	if len(w.switched) == 0 {
		unmutated, err = w.unmutatedBinary(nil)
	}
	if err != nil {
		return nil, err
	}
	r := g.newReport(len(list))
	inorder.Each(len(list), opts.Jobs, func(i int) {
		if opts.Say != nil {
			opts.Say(list[i].Name)
		}
		r.Mutants[i] = w.sweepMutant(&list[i], unmutated, g)
	})
	r.Interrupted = opts.Context.Err() != nil
	return r, nil
}

func (g GeneratedOptions) newReport(mutants int) *GeneratedReport {
	return &GeneratedReport{Runs: g.Runs, Seed: g.Seed, Required: g.Score, CPU: results.Seconds(g.CPU), Mutants: make([]GeneratedFate, mutants)}
}

// sampleMutants returns g.Sample of the mutants, in their order. Each has its own rank, so a further mutant displaces at most one.
func sampleMutants(list []Mutant, g GeneratedOptions) []Mutant {
	if g.Sample == 0 || g.Sample >= len(list) {
		return list
	}
	rank := func(m Mutant) uint64 { return sim.Seed(g.Seed).Stream("mutants/sample/" + m.Name).Uint64() }
	var ranks []uint64
	for _, m := range list {
		ranks = append(ranks, rank(m))
	}
	slices.Sort(ranks)
	return slices.DeleteFunc(list, func(m Mutant) bool { return rank(m) >= ranks[g.Sample] })
}

// within returns a builder whose processes have one thread for Go code, and the CPU time of one search.
func (w *mutantBuilder) within(g GeneratedOptions) *mutantBuilder {
	if g.CPU == 0 {
		return w
	}
	limited := *w
	limited.cpu = g.CPU
	limited.env = append(slices.Clip(w.env), "GOMAXPROCS=1")
	return &limited
}

// sweepMutant builds a mutant, and sweeps with it.
func (w *mutantBuilder) sweepMutant(m *Mutant, unmutated string, g GeneratedOptions) GeneratedFate {
	f := GeneratedFate{Name: m.Name, Seed: g.Seed}
	binary, mutated := w.switchedBinary(), w.activating(m.Name)
	if !w.switched[m.Name] {
		binary, mutated = filepath.Join(w.Temp, m.Name), w
		defer os.Remove(binary)
		f.Status, f.Why = w.buildAlone(binary, m)
		if f.Status != "" {
			return f
		}
	}
	out := filepath.Join(w.Temp, m.Name+".sweep")
	defer os.RemoveAll(out)
	args := []string{
		"sweep", "--fail-fast", "--jobs", "1", "--repeat", "0", "--explain", "0", "--out", out, "--" + conformance.Key, conformance.All,
		"--seed", strconv.FormatUint(g.Seed, 10), "--seeds", strconv.Itoa(g.Runs), "--generator", strconv.Itoa(g.Generator),
	}
	if g.CPU > 0 { // a sweep would replace a worker that has reached the limit
		args = append(args, "--in-process")
	}
	sweep := mutated.within(g).process(w.Root, binary, args...)
	f.CPU = results.Seconds(sweep.cpu)
	failed, err := firstSavedFailure(out)
	switch {
	case w.Ctx.Err() != nil:
		f.Status, f.Why = Undone, "interrupted"
	case err != nil:
		f.Status, f.Why = Undone, err.Error()+": "+sweep.output
	case failed == nil && strings.Contains(sweep.output, "\ngoroutine "):
		f.Status, f.Why = Undone, "the sweep crashed: "+sweep.output
	case failed == nil:
		f.Status, f.Why = Survived, "no run failed"
	default:
		f.Status, f.Run, f.Why, f.Events = Killed, failed.number, failed.why, failed.events
		if w.fails(unmutated, failed.dir) {
			f.Status, f.Why = Wrong, "the run fails without the mutant too: "+failed.why
		}
	}
	return f
}

// fails reports whether the plan of a saved run fails with a binary. It removes the record, with which replay would compare.
func (w *mutantBuilder) fails(binary, dir string) bool {
	err := os.Remove(filepath.Join(dir, results.FileName))
	if err != nil {
		return true
	}
	err = w.process(w.Root, binary, "replay", filepath.Join(dir, results.PlanName)).err
	var ended *exec.ExitError
	return err != nil && !(errors.As(err, &ended) && ended.ExitCode() == results.Invalid.ExitCode())
}

// savedFailure is a run that a sweep has saved.
type savedFailure struct {
	number   int
	dir, why string
	events   uint64
}

// firstSavedFailure returns the failed run with the lowest number in a sweep's folder, or nil.
func firstSavedFailure(out string) (first *savedFailure, err error) {
	_, err = os.Stat(filepath.Join(out, search.HistoryName))
	if err != nil {
		return nil, errors.New("the sweep did not begin")
	}
	dirs, err := filename.Glob(out, "*-*-*")
	if err != nil {
		return nil, err
	}
	for _, dir := range dirs {
		number, err := strconv.Atoi(dir[strings.LastIndex(dir, "-")+1:])
		if err != nil { // no run's folder; a sweep that is killed at its limit leaves its claim behind
			continue
		}
		record, err := results.Load(dir)
		if err != nil {
			return nil, err
		}
		grade := record.Grade()
		if grade.Outcome == results.Fail && (first == nil || number < first.number) {
			first = &savedFailure{number, dir, results.Attribute(grade.Name, grade.Why), record.Events}
		}
	}
	return first, nil
}

func countFates(fates []GeneratedFate, s Status) (n int) {
	for _, f := range fates {
		if f.Status == s {
			n++
		}
	}
	return n
}

// scored returns the results that decide the score: those of directed search, if there are any.
func (r *GeneratedReport) scored() []GeneratedFate {
	if len(r.Directed) > 0 {
		return r.Directed
	}
	return r.Mutants
}

// Score returns the percentage of the mutants that were killed.
func (r *GeneratedReport) Score() float64 {
	return 100 * float64(countFates(r.scored(), Killed)) / float64(max(1, len(r.Mutants)))
}

// ExitCode is 1 if the score is too low or a mutant could not be tested, and 2 if there is no score.
func (r *GeneratedReport) ExitCode() int {
	untested := func(f GeneratedFate) bool { return f.Status != Killed && f.Status != Survived }
	switch {
	case r.Interrupted || len(r.Mutants) == 0:
		return 2
	case r.Score() < r.Required || slices.ContainsFunc(slices.Concat(r.Mutants, r.Directed), untested):
		return 1
	}
	return 0
}

// Text returns a line for each mutant and search, and the score.
func (r *GeneratedReport) Text() string {
	var b strings.Builder
	limit := fmt.Sprintf("%d generated runs of seed %d", r.Runs, r.Seed)
	if r.CPU > 0 {
		limit += " and " + results.Span(r.CPU) + " of CPU time"
	}
	if len(r.Directed) == 0 {
		writeFates(&b, r.Mutants)
	} else {
		b.WriteString("Undirected sweeps:\n")
		writeFates(&b, r.Mutants)
		b.WriteString("\nDirected searches:\n")
		writeFates(&b, r.Directed)
		fmt.Fprintf(&b, "\nsurvivors: %d of undirected sweeps, %d of directed searches\n", countFates(r.Mutants, Survived), countFates(r.Directed, Survived))
	}
	writeFates(&b, r.Retired)
	fmt.Fprintf(&b, "%d of %d mutants (%.0f %%) were killed within %s; %.0f %% are required\n",
		countFates(r.scored(), Killed), len(r.Mutants), r.Score(), limit, r.Required)
	return b.String()
}

func writeFates(b *strings.Builder, fates []GeneratedFate) {
	for _, f := range fates {
		why, _, _ := strings.Cut(f.Why, "\n") // a stack trace may follow
		if f.Status == Killed {
			why = fmt.Sprintf("run %d: %s", f.Run, why)
		}
		fmt.Fprintf(b, "%-8s %-44s %8s  %.160s\n", f.Status, f.Name, results.Span(f.CPU), why)
	}
}

// JSON returns the report as indented JSON.
func (r *GeneratedReport) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(r, "", "  ")
	return append(b, '\n'), err
}
