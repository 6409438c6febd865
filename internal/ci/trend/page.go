package trend

import (
	"bytes"
	"context"
	_ "embed"
	"fmt"
	"html/template"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

//go:embed page.html
var pageTemplate string

// Page is the results, arranged by commit.
type Page struct {
	Summary    string // what it shows, in one sentence
	Order      string // how the commits are ordered, likewise
	Notes      []string
	Columns    []*column
	CI         *ciHistory
	Benchmarks []*benchmark
}

// Page arranges the results of the last commits, of which there must be at least one. It asks git in the folder repository for
// their order and their subjects.
func (r *Results) Page(ctx context.Context, repository string, last int) *Page {
	var all []origin
	for _, b := range r.baselines {
		all = append(all, b.origin)
	}
	for _, run := range r.runs {
		all = append(all, run.origin)
	}
	columns := columnsOf(all)
	p := &Page{Notes: slices.Clone(r.Notes), Order: "in the order of git's history"}
	unknown := len(columns) - orderByHistory(ctx, repository, columns)
	if unknown == len(columns) {
		p.Order = "in the order in which they were measured, since git does not know them here"
	} else if unknown > 0 {
		p.Order += fmt.Sprintf(", but for %d that git does not know here, placed by their time of measurement", unknown)
	}
	if len(columns) > last {
		p.Notes = append(p.Notes, plural.Count(len(columns)-last, "earlier commit")+" left out; --last shows more")
		columns = columns[len(columns)-last:]
	}
	p.Columns = columns
	p.CI = r.history(columns)
	benchmarks, notes := r.groupBenchmarks(columns)
	p.Benchmarks = benchmarks
	p.Notes = append(p.Notes, notes...)
	changes := 0
	for _, b := range p.Benchmarks {
		b.draw(columns)
		changes += len(b.Changes)
	}
	p.Summary = plural.Count(len(columns), "commit")
	if len(p.Benchmarks) > 0 {
		p.Summary += fmt.Sprintf("; %s with %s", plural.Count(len(p.Benchmarks), "benchmark"), plural.Count(changes, "change"))
	}
	if p.CI != nil {
		passes := slices.DeleteFunc(slices.Clone(p.CI.Outcomes), func(c cell) bool { return c.Class != "pass" })
		p.Summary += fmt.Sprintf("; ci passed at %d of %d", len(passes), len(p.CI.Columns))
	}
	return p
}

// HTML renders the page, which needs no other file and has no script.
func (p *Page) HTML() ([]byte, error) {
	t, err := template.New("trend").Funcs(template.FuncMap{"css": results.StyleSheet, "count": plural.Count}).Parse(pageTemplate)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	err = t.Execute(&b, p)
	return b.Bytes(), err
}
