package reference

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

// keysPage is the page that describes the mappings to which fields refer.
const keysPage = "keys.md"

// Pages returns the generated pages of docs/reference, by their file names.
func (all Entries) Pages() map[string][]byte {
	pages := map[string][]byte{}
	for _, topic := range []struct {
		file, title, intro string
		entries            Entries
		write              func(*page, Entries)
	}{
		{keysPage, "Keys", "The keys of a scenario file. " + emptyDefault, all.Of(Key), (*page).sections},
		{"workloads.md", "Workloads", "The kinds under `work`. " + emptyDefault, all.Of(Workload), (*page).sections},
		{"faults.md", "Faults", "The kinds under `faults`. " + emptyDefault, all.Of(Fault), (*page).faults},
		{"byzantine.md", "Byzantine strategies", "The kinds of a group's `liar`.", all.Of(Strategy), (*page).compact},
		{"requests.md", "Requests", "What a [step](steps.md) can ask of a node.", all.Of(Request), (*page).requests},
		{"metrics.md", "Metrics", MetricNames, all.Of(Metric), (*page).metrics},
	} {
		p := page{file: topic.file}
		fmt.Fprintf(&p, "# %s\n", topic.title)
		p.paragraph("<!-- Generated from the declarations by `go generate ./scenarios`. Do not edit. -->")
		p.paragraph(topic.intro)
		p.paragraph("[Writing scenarios](../guide/scenarios.md) shows how the parts of a scenario fit together.")
		topic.write(&p, topic.entries)
		pages[topic.file] = p.Bytes()
	}
	return pages
}

const emptyDefault = "An empty default means 0, false or nothing."

func (p *page) sections(all Entries) {
	for _, e := range all {
		p.entry(e, nil)
	}
}

func (p *page) faults(all Entries) {
	p.paragraph("Many faults share these fields.")
	shared := sharedFields(all)
	p.fields(shared)
	for _, e := range all {
		p.entry(e, shared)
	}
}

func (p *page) requests(all Entries) {
	for _, group := range all.Groups() {
		p.paragraph("## " + code(group[0].Group))
		p.compact(group)
	}
}

func (p *page) metrics(all Entries) {
	for _, group := range all.Groups() {
		p.paragraph("## " + code(group[0].Group))
		p.header("Metric", "Meaning")
		for _, e := range group {
			p.row(code(e.Name), strings.ReplaceAll(e.About, "*", `\*`))
		}
	}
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

type page struct {
	bytes.Buffer
	file string
}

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
	p.paragraph("## " + code(e.Name))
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
			kind = fmt.Sprintf("[%s](%s)", kind, p.linkToKeys(f.Keys))
		}
		p.row(code(f.Key), kind, f.DefaultText(), f.About)
	}
}

// linkToKeys returns the address of the section that describes a mapping, relative to this page.
func (p *page) linkToKeys(mapping string) string {
	anchor := "#" + strings.ReplaceAll(mapping, ".", "")
	if p.file == keysPage {
		return anchor
	}
	return keysPage + anchor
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
