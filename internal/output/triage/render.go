package triage

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

var (
	//go:embed page.html
	pageHTML string
	//go:embed page.css
	pageCSS string
)

var pageTemplate = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("page").Funcs(template.FuncMap{
		"css":         func() template.CSS { return template.CSS(charts.CSS + pageCSS) },
		"count":       count,
		"integer":     results.Integer[int],
		"span":        charts.Span,
		"symbol":      symbol,
		"firstLine":   func(text string) string { return strings.SplitN(text, "\n", 2)[0] },
		"capitalized": func(label string) string { return strings.ToUpper(label[:1]) + label[1:] },
	}).Parse(pageHTML))
})

// Write writes the page to a folder, as results.ReportName.
func (p *Page) Write(dir string) error {
	var b bytes.Buffer
	err := pageTemplate().Execute(&b, p.view())
	if err != nil {
		return err
	}
	err = os.MkdirAll(dir, 0o755)
	if err != nil {
		return err
	}
	return results.WriteFile(filepath.Join(dir, results.ReportName), b.Bytes())
}

// count is plural.Count with thousands separators.
func count(n int, noun string) string {
	_, inflected, _ := strings.Cut(plural.Count(n, noun), " ")
	return results.Integer(n) + " " + inflected
}

func symbol(o results.Outcome) string {
	return map[results.Outcome]string{results.Pass: "✓", results.Fail: "✕", results.Vacuous: "○", results.Unknown: "?", results.Invalid: "!"}[o]
}

// pageView is what the template reads.
type pageView struct {
	*Page
	Groups []findingGroup
	Others []violationView
	Axis   ratioAxis

	Diffs                  []fileDiff
	ChangedLines, LinesRun int
	Untested               []search.Untested

	Excuses       []Excuse
	Properties    int // of all checkers
	Undecided     []sim.Property
	MostlySkipped []skippedProperty
}

// findingGroup has the findings of one status.
type findingGroup struct {
	Status   Status
	Title    string
	About    string
	Findings []findingView
}

type findingView struct {
	*Finding
	ID       string
	Open     bool // it is the page's only finding
	Property sim.Property
	Total    frequency
	ByPhase  []frequency
}

func (p *Page) view() *pageView {
	v := &pageView{
		Page: p, Groups: p.groups(), Axis: p.Costs.axis(), Diffs: diffs(p.Files), Excuses: p.Coverage.excusesByFrequency(),
		Properties: len(properties()), Undecided: p.Coverage.undecided(), MostlySkipped: p.Coverage.mostlySkipped(),
	}
	v.Untested, v.Others = untested(p.Files), p.otherViolations()
	for i := range p.Files {
		v.ChangedLines += len(p.Files[i].Lines)
		v.LinesRun += p.Files[i].Ran()
	}
	return v
}

func (p *Page) groups() []findingGroup {
	groups := []findingGroup{
		{Status: New, Title: "Findings"},
		{Status: Older, Title: "Older findings", About: p.Older},
		{Status: Changed, Title: "Changes of behaviour", About: "These runs pass, but differ from those of the earlier build."},
	}
	sorted := slices.SortedFunc(slices.Values(p.Findings), compareFindings)
	for i := range sorted {
		f := &sorted[i]
		view := findingView{Finding: f, ID: fmt.Sprint("finding-", i+1), Open: len(sorted) == 1, Property: property(f.Kind.Reason)}
		view.Total, view.ByPhase = p.findingFrequencies(f)
		groups[f.Status].Findings = append(groups[f.Status].Findings, view)
	}
	if len(groups[Older].Findings) > 0 {
		groups[New].Title = "New findings"
	}
	return groups
}

// Summary says in a sentence what was found.
func (v *pageView) Summary() string {
	var parts []string
	add := func(n int, noun, rest string) {
		if n > 0 {
			parts = append(parts, count(n, noun)+rest)
		}
	}
	noun := "finding"
	if len(v.Groups[Older].Findings) > 0 {
		noun = "new finding"
	}
	switch n := len(v.Groups[New].Findings); {
	case n > 0 && v.Unfinished:
		add(n, noun, " so far")
	case n > 0:
		add(n, noun, " in "+count(v.Runs(), "run"))
	case v.Unfinished:
		parts = append(parts, "No "+noun+" so far")
	case v.Runs() > 0:
		parts = append(parts, "No "+noun+" in "+count(v.Runs(), "run"))
	case len(v.Costs.Tables) == 0:
		parts = append(parts, "Nothing ran")
	case v.Costs.regressions() == 0:
		parts = append(parts, "No metric fails the comparison of costs")
	}
	add(v.Costs.regressions(), "performance regression", "")
	add(len(v.Groups[Older].Findings), "older finding", "")
	add(len(v.Groups[Changed].Findings), "change", " of behaviour")
	add(len(v.Coverage.Warnings), "conformance rule", " with warnings")
	add(v.ChangedLines-v.LinesRun, "changed line", " that no run reached")
	add(len(v.Untested), "change", " not fully tested")
	return strings.Join(parts, "; ") + "."
}

// Label returns the text of the finding's badge, and Class its style.
func (f findingView) Label() string {
	switch f.Status {
	case Older:
		return "older"
	case Changed:
		return "changed"
	}
	return symbol(f.Outcome) + " " + string(f.Outcome)
}

func (f findingView) Class() string {
	if f.Status == New {
		return string(f.Outcome)
	}
	return "waived"
}

// Brief returns the message without the property's name, which stands beside it.
func (f findingView) Brief() string { return withoutName(f.Message, f.Kind) }

func withoutName(message string, kind search.Kind) string {
	message = strings.TrimPrefix(message, kind.String()+": ")
	return strings.TrimPrefix(message, kind.Checker+": ")
}

// Counted returns the number of runs that count for the finding, as in the terminal.
func (f findingView) Counted() int { return totalRuns(f.Runs) }

// svgID matches where an SVG element gets an id or refers to one. Escaped text has no such quotation marks.
var svgID = regexp.MustCompile(` (id="|[\w-]+="url\(#)`)

// Diagram returns the explanation's diagram with ids of its own. A browser does not draw the arrowheads of one diagram with
// the marker of another that is folded away.
func (f findingView) Diagram() template.HTML {
	return template.HTML(svgID.ReplaceAllString(f.Explanation.Diagram, "${0}"+f.ID+"-"))
}
