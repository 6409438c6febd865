// Package triage renders the page that a sweep or ci leaves: the findings by property, and below them the comparison of costs, the
// changed lines that ran, and what was excused or never reached. The page is one file without scripts.
//
// "ci" writes it before each phase, after each finding and at the end, for all shards of the commit that share --out. A
// sweep writes it at the end, also if it was interrupted, and covers its earlier sessions too. "sweep --only" writes none.
//
// A changed line counts if any shard ran it. After about 4,000 lines of diff, the remaining files only list the lines that
// never ran.
package triage

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Page is the content of the page. Shards store it with encoding/gob and compare it with reflect.DeepEqual, so it holds no NaN.
type Page struct {
	Command    string // ci or sweep
	Subject    string // what was tested, as in "commit 3c2042c"
	Outcome    results.Outcome
	Facts      []Fact        // such as the seed
	Took, CPU  time.Duration // 0 if not known
	Remarks    []string      // sentences about what was tested, and how
	Warnings   []string      // why the result may be incomplete or not green, apart from the findings
	Unfinished bool          // the phases have not counted all their runs, so frequencies have no denominator

	Phases   []Phase
	Compared int // runs that were compared with an earlier build, event for event
	Findings []Finding
	Older    string // a sentence that says what makes a finding older

	Violations []Violation
	Progress   []Progress

	Costs    Costs
	Files    []File // the node's changed files, if the runs had probes
	Known    []Known
	Coverage Coverage
	Notes    []Fact
}

// Fact is a labelled text.
type Fact struct{ Label, Text string }

// Phase is a part of the search.
type Phase struct {
	Name    string
	Runs    int      // no run counts for two phases
	Results []string // a sentence from each shard

	ByScenario map[string]int // Runs by Finding.Scenario, as far as that is known; see search.SweepSummary.ByScenario
}

// Known is an entry in a file of known failures.
type Known struct {
	Entry, Failure, Reason string
	Status                 []string // a sentence from each shard
}

// Runs returns the number of runs in all phases.
func (p *Page) Runs() (n int) {
	for _, phase := range p.Phases {
		n += phase.Runs
	}
	return n
}

// Add merges the page of a shard into p, whose Command, Subject, Outcome and Facts are left to the caller. The shard's name
// precedes the sentences that hold only for it. p shares no memory with part that a later Add would change.
func (p *Page) Add(shard string, part *Page) {
	qualified := func(texts []string) (list []string) {
		for _, text := range texts {
			list = append(list, shard+": "+text)
		}
		return list
	}
	p.Took = max(p.Took, part.Took)
	p.CPU += part.CPU
	p.Compared += part.Compared
	p.Unfinished = p.Unfinished || part.Unfinished
	p.Warnings = append(p.Warnings, qualified(part.Warnings)...)
	for _, remark := range part.Remarks {
		entry(&p.Remarks, remark, func(other string) bool { return other == remark })
	}
	if part.Older != "" {
		p.Older = part.Older
	}
	for _, x := range part.Phases {
		sum := entry(&p.Phases, Phase{Name: x.Name}, func(y Phase) bool { return y.Name == x.Name })
		sum.Runs += x.Runs
		sum.ByScenario = sumRuns(sum.ByScenario, x.ByScenario)
		sum.Results = append(sum.Results, qualified(x.Results)...)
	}
	for _, x := range part.Known {
		sum := entry(&p.Known, Known{Entry: x.Entry, Failure: x.Failure, Reason: x.Reason}, func(y Known) bool { return y.Entry == x.Entry })
		sum.Status = append(sum.Status, qualified(x.Status)...)
	}
	for _, note := range part.Notes {
		p.Notes = append(p.Notes, Fact{note.Label, shard + ": " + note.Text})
	}
	for _, f := range part.Findings {
		p.AddFinding(f)
	}
	for _, x := range part.Violations {
		p.AddViolation(x)
	}
	for _, x := range part.Progress {
		x.Shard = shard
		p.Progress = append(p.Progress, x)
	}
	for _, f := range part.Files {
		entry(&p.Files, f, func(other File) bool { return other.Name == f.Name }).add(f)
	}
	p.Costs.Summaries = append(p.Costs.Summaries, qualified(part.Costs.Summaries)...)
	p.Costs.Skipped = append(p.Costs.Skipped, part.Costs.Skipped...)
	p.Costs.Tables = append(p.Costs.Tables, part.Costs.Tables...)
	p.Coverage.Add(part.Coverage)
}

// entry returns the element of a list that matches. If there is none, it appends first.
func entry[T any](list *[]T, first T, matches func(T) bool) *T {
	i := slices.IndexFunc(*list, matches)
	if i < 0 {
		i = len(*list)
		*list = append(*list, first)
	}
	return &(*list)[i]
}

// intersection returns the elements of a that b has too, in a new slice.
func intersection[T comparable](a, b []T) []T {
	inB := setOf(b)
	return slices.DeleteFunc(slices.Clone(a), func(x T) bool { return !inB[x] })
}

func setOf[T comparable](list []T) map[T]bool {
	set := make(map[T]bool, len(list))
	for _, x := range list {
		set[x] = true
	}
	return set
}
