package mutants

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/internal/text/excerpt"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// ShrunkFate is the result of shrinking a mutant's first failing run.
type ShrunkFate struct {
	Name     string         `json:"name"`
	CaughtBy string         `json:"caught_by"`
	Seed     int            `json:"seed"`
	Why      string         `json:"why,omitempty"`       // why it was not shrunk
	Clean    bool           `json:"clean"`               // the plan passes without the mutant
	CleanWhy string         `json:"clean_why,omitempty"` // the outcome without the mutant, if that is not a pass
	Shrunk   *search.Shrunk `json:"shrunk,omitempty"`
}

// ShrinkReport is the result of shrinking a folder of mutants.
type ShrinkReport struct {
	Mutants     []ShrunkFate    `json:"mutants"`
	Interrupted bool            `json:"interrupted"`
	Took        results.Seconds `json:"took_s"`
}

// ShrinkMutants builds each mutant, finds the first seed that catches it, and shrinks that run. The shrunk plan must
// pass without the mutant.
func ShrinkMutants(dir string, opts Options) (ShrinkReport, error) {
	started := time.Now()
	list, err := Folder(dir)
	if err != nil {
		return ShrinkReport{}, err
	}
	if list, err = selectMutants(list, opts); err != nil {
		return ShrinkReport{}, err
	}
	w, err := newMutantBuilder(opts.Context)
	if err != nil {
		return ShrinkReport{}, err
	}
	defer os.RemoveAll(w.Temp)
	clean := filepath.Join(w.Temp, "unmutated")
	if why, err := w.suiting(list...).build(clean, "", nil); err != nil || why != "" {
		return ShrinkReport{}, errors.Join(err, fmt.Errorf("the unmutated command does not compile: %s", why))
	}
	r := ShrinkReport{Mutants: make([]ShrunkFate, len(list))}
	inorder.Each(len(list), opts.Jobs, func(i int) {
		if opts.Say != nil {
			opts.Say(list[i].Name)
		}
		r.Mutants[i] = w.shrink(&list[i], clean)
	})
	r.Interrupted = opts.Context.Err() != nil
	r.Took = results.Seconds(time.Since(started).Round(time.Millisecond))
	return r, nil
}

// shrink shrinks the first run that catches a mutant, in a process built with that mutant.
func (w *mutantBuilder) shrink(m *Mutant, clean string) (f ShrunkFate) {
	f = ShrunkFate{Name: m.Name, CaughtBy: m.CaughtBy}
	sources, why := m.apply(w.Root)
	binary := filepath.Join(w.Temp, m.Name)
	defer os.Remove(binary)
	if why == "" {
		var err error
		if why, err = w.suiting(*m).build(binary, m.Name, sources); err != nil {
			why = err.Error()
		}
	}
	caught := false
	for f.Seed = 1; why == "" && !caught; f.Seed++ {
		if f.Seed > m.seeds() {
			why = "it is not caught"
			break
		}
		r := w.run(binary, m.line(f.Seed))
		s, _, _ := verdict(m, r.record, r.output)
		if caught = s == Killed; caught {
			break
		}
	}
	if why != "" || w.Ctx.Err() != nil {
		f.Why = cmp.Or(why, "interrupted")
		return f
	}
	plan, report := binary+".plan.yaml", binary+".shrunk.json"
	line := m.line(f.Seed)
	args := []string{"shrink", fmt.Sprintf("%s@%d", m.Scenario, f.Seed), "--checker", cmp.Or(m.Property, m.CaughtBy), "--jobs", "1", "--out", plan, "--json", report}
	args = append(args, line[4:]...) // nodes and settings
	if output, err := w.say(binary, args...); err != nil {
		f.Why = strings.TrimSpace(output)
		return f
	}
	b, err := os.ReadFile(report)
	if err == nil {
		f.Shrunk = &search.Shrunk{}
		err = json.Unmarshal(b, f.Shrunk)
	}
	if err != nil {
		f.Why, f.Shrunk = err.Error(), nil
		return f
	}
	output, err := w.say(clean, "replay", plan)
	if f.Clean = err == nil; !f.Clean {
		f.CleanWhy = cmp.Or(outcomeLine.FindString(output), output)
	}
	return f
}

// outcomeLine selects the outcome from what replay printed, to quote it in the report.
var outcomeLine = regexp.MustCompile(`(?m)^(fail|vacuous|unknown|invalid) .*(\n {8}.*)*`)

// say runs a binary and returns its output.
func (w *mutantBuilder) say(binary string, args ...string) (string, error) {
	cmd := exec.CommandContext(w.Ctx, binary, args...)
	cmd.Dir = w.Root
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr = &output, &output
	err := cmd.Run()
	return output.String(), err
}

// Text formats a table of at most 100 columns, followed by the medians.
func (r *ShrinkReport) Text() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%-34s %-12s %9s %8s %10s %6s %5s  %s\n", "mutant", "caught by", "entries", "hosts", "requests", "runs", "seeds", "without it")
	var entries, runs []int
	for i := range r.Mutants {
		f := &r.Mutants[i]
		s := f.Shrunk
		if s == nil {
			excerpt.Wrap(&b, "  ", f.Name+": "+f.Why)
			continue
		}
		entries, runs = append(entries, s.After.Entries), append(runs, s.Tries)
		without := "passes"
		if !f.Clean {
			without = "FAILS"
		}
		cut := func(before, after int) string { return fmt.Sprintf("%d→%d", before, after) }
		fmt.Fprintf(&b, "%-34s %-12s %9s %8s %10s %6d %5s  %s\n", f.Name, f.CaughtBy, cut(s.Before.Entries, s.After.Entries), cut(s.Before.Hosts, s.After.Hosts),
			cut(s.Before.Requests, s.After.Requests), s.Tries, fmt.Sprintf("%d/%d", s.Failing, s.Lucks), without)
		if !f.Clean {
			excerpt.Wrap(&b, "  ", "without it: "+f.CleanWhy)
		}
	}
	if len(entries) > 0 {
		slices.Sort(entries)
		slices.Sort(runs)
		mid := (len(entries) - 1) / 2
		fmt.Fprintf(&b, "%d of %d shrunk: median %d entries left (most %d), median %d runs (most %d), in %.0f s\n", len(entries), len(r.Mutants),
			entries[mid], entries[len(entries)-1], runs[mid], runs[len(runs)-1], float64(r.Took)/1e9)
	}
	if r.Interrupted {
		b.WriteString("interrupted\n")
	}
	return b.String()
}

// JSON encodes the report.
func (r *ShrinkReport) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(r, "", "  ")
	return append(b, '\n'), err
}

// ExitCode is 0 if every mutant was shrunk to a plan that passes without it, 2 if the command was interrupted or had no
// mutants, and 1 otherwise.
func (r *ShrinkReport) ExitCode() int {
	switch {
	case r.Interrupted || len(r.Mutants) == 0:
		return 2
	case slices.ContainsFunc(r.Mutants, func(f ShrunkFate) bool { return f.Shrunk == nil || !f.Clean }):
		return 1
	}
	return 0
}
