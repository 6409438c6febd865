package reference

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

const pageHead = `# Scenario reference

<!-- Generated from the declarations by ` + "`go generate ./scenarios`" + `. Do not edit. -->

Everything that a scenario file can name: [keys](#keys), [workloads](#workloads), [faults](#faults),
[Byzantine strategies](#byzantine-strategies), [requests](#requests) and [metrics](#metrics).
[Writing scenarios](../guide/scenarios.md) shows how they fit together. An empty default means 0, false or nothing.
`

// Page returns docs/reference/reference.md.
func (all Entries) Page() []byte {
	var p page
	p.WriteString(pageHead)
	p.paragraph("## Keys")
	for _, e := range all.Of(Key) {
		p.entry(e, nil)
	}
	p.paragraph("## Workloads")
	for _, e := range all.Of(Workload) {
		p.entry(e, nil)
	}
	p.paragraph("## Faults")
	p.paragraph("Many faults share these fields.")
	shared := sharedFields(all.Of(Fault))
	p.fields(shared)
	for _, e := range all.Of(Fault) {
		p.entry(e, shared)
	}
	p.paragraph("## Byzantine strategies")
	p.compact(all.Of(Strategy))
	p.paragraph("## Requests")
	for _, group := range all.Of(Request).Groups() {
		p.paragraph("### Requests: " + group[0].Group)
		p.compact(group)
	}
	p.paragraph("## Metrics")
	p.paragraph(MetricNames)
	for _, group := range all.Of(Metric).Groups() {
		p.paragraph("### Metrics: " + group[0].Group)
		p.header("Metric", "Meaning")
		for _, e := range group {
			p.row(code(e.Name), strings.ReplaceAll(e.About, "*", `\*`))
		}
	}
	return p.Bytes()
}

// Groups splits the entries into runs of the same group.
func (all Entries) Groups() (groups []Entries) {
	for i, e := range all {
		if i == 0 || e.Group != all[i-1].Group {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], e)
	}
	return groups
}

// sharedFields returns the fields that over a quarter of the entries have in the same form.
func sharedFields(all Entries) (shared []Field) {
	count := map[Field]int{}
	for _, e := range all {
		for _, f := range e.Fields {
			if count[f]++; count[f] == len(all)/4+1 && !slices.ContainsFunc(shared, func(o Field) bool { return o.Key == f.Key }) {
				shared = append(shared, f)
			}
		}
	}
	return shared
}

type page struct{ bytes.Buffer }

func code(name string) string { return "`" + name + "`" }

func (p *page) paragraph(text string) { fmt.Fprintf(p, "\n%s\n", text) }

func (p *page) header(titles ...string) {
	p.WriteString("\n")
	p.row(titles...)
	p.WriteString(strings.Repeat("|---", len(titles)) + "|\n")
}

func (p *page) row(cells ...string) {
	for _, cell := range cells {
		p.WriteString("| " + strings.ReplaceAll(cell, "|", `\|`) + " ")
	}
	p.WriteString("|\n")
}

// entry writes a section with a table of the entry's fields, in which it only names the shared ones.
func (p *page) entry(e Entry, shared []Field) {
	p.paragraph("### " + code(e.Name))
	var own []Field
	var named []string
	for _, f := range e.Fields {
		if slices.Contains(shared, f) {
			named = append(named, code(f.Key))
		} else {
			own = append(own, f)
		}
	}
	if len(named) > 0 {
		e.About += " Shared fields: " + strings.Join(named, ", ") + "."
	}
	p.paragraph(e.About)
	p.fields(own)
}

func (p *page) fields(fields []Field) {
	if len(fields) > 0 {
		p.header("Key", "Type", "Default", "Meaning")
	}
	for _, f := range fields {
		kind := f.TypeText()
		if f.Keys != "" {
			kind = fmt.Sprintf("[%s](#%s)", kind, strings.ReplaceAll(f.Keys, ".", ""))
		}
		p.row(code(f.Key), kind, f.DefaultText(), f.About)
	}
}

// compact writes one row for each entry, for entries with few fields.
func (p *page) compact(all Entries) {
	p.header("Name", "Meaning", "Fields")
	for _, e := range all {
		var fields []string
		for _, f := range e.Fields {
			kind := f.TypeText()
			if f.Required {
				kind += ", required"
			} else if f.Default != "" {
				kind += ", default: " + f.Default
			}
			fields = append(fields, fmt.Sprintf("%s (%s): %s.", code(f.Key), kind, f.About))
		}
		p.row(code(e.Name), e.About, strings.Join(fields, " "))
	}
}
