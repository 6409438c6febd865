package triage

import (
	"cmp"
	"net/url"
	"path"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Status says whether the tested build is to blame for a finding. The page lists findings in this order.
type Status int

// The statuses.
const (
	New     Status = iota // no earlier build is known to have it
	Older                 // an earlier build has it too
	Changed               // no failure: a run differs from that of an earlier build
)

// Finding is one distinct failure, or one change of behaviour.
type Finding struct {
	Status   Status
	Outcome  results.Outcome
	Kind     search.Kind
	Scenario string        // only for a failure of the scenario itself, such as that of an assertion
	Also     []search.Kind // the other failures of its run
	Message  string
	Runs     map[string]int // the runs that showed it, by Phase.Name
	Details  []Fact
	Commands []Command
	Folder   string // with its plan and record, relative to the page and with slashes; may be empty

	Explanation Explanation
	Unexplained string // why there is none
	Shrunk      bool   // the explanation is of a shrunk plan, and Message of the whole run
}

// Command is a command line, and what it does.
type Command struct{ Line, Purpose string }

// PlanCommand returns a command of lgos-sim that takes a plan's file. It passes on the permission to start external nodes.
func PlanCommand(name, plan, purpose string) Command {
	line := "lgos-sim " + name + " " + shell.Path(plan)
	if external.Allowed() {
		line += " --allow-exec"
	}
	return Command{line, purpose}
}

// Explanation is what explain found out about a run.
type Explanation struct {
	Text    string
	Diagram string // SVG, in which explain has escaped all text
}

// Explained returns the parts of a report that the page shows.
func Explained(r *explain.Report) Explanation { return Explanation{r.Text(), r.Lanes()} }

// AddFinding adds a finding. If the page has the same failure already, it sums their runs, and shows the first with an explanation.
func (p *Page) AddFinding(f Finding) {
	i := slices.IndexFunc(p.Findings, func(other Finding) bool { return compareFindings(f, other) == 0 })
	if i < 0 {
		p.Findings = append(p.Findings, f)
		return
	}
	shown, other := p.Findings[i], f
	if shown.Explanation.Text == "" && other.Explanation.Text != "" {
		shown, other = other, shown
	}
	shown.Runs = sumRuns(shown.Runs, other.Runs)
	if other.Folder != "" {
		shown.Details = append(slices.Clip(shown.Details), Fact{"Also saved in", other.Folder})
	}
	p.Findings[i] = shown
}

// compareFindings orders findings by status, then with the worst outcome first, then by property.
func compareFindings(a, b Finding) int {
	severity := func(f Finding) int { return slices.Index(results.Outcomes(), f.Outcome) }
	return cmp.Or(cmp.Compare(a.Status, b.Status), cmp.Compare(severity(b), severity(a)),
		cmp.Compare(a.Kind.String(), b.Kind.String()), cmp.Compare(a.Scenario, b.Scenario))
}

// Link returns the address of a file in the finding's folder. A scenario's name may contain a colon, a # or a %.
func (f *Finding) Link(file string) string {
	return "./" + (&url.URL{Path: path.Join(f.Folder, file)}).EscapedPath()
}
