package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/results"
)

// containsAll reports whether a text contains every word, ignoring case.
func containsAll(text string, words []string) bool {
	text = strings.ToLower(text)
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, strings.ToLower(word)) })
}

// listTopic prints the entries of a topic that contain all words: only their names, each with a sentence, or, if the
// printer is verbose, whole.
func (p *printer) listTopic(t reference.Topic, words []string, names bool) error {
	found := slices.DeleteFunc(reference.All().Of(t.Singular), func(e reference.Entry) bool {
		return !containsAll(e.Name+"\n"+e.Group+"\n"+e.About, words)
	})
	switch {
	case len(found) == 0:
		return fmt.Errorf("no %s matches %q; lgos-sim list %s shows them all", t.Singular, strings.Join(words, " "), t.Plural)
	case names:
		fmt.Fprintln(p, strings.Join(found.Names(), "\n"))
	case p.verbose:
		p.entries(found)
	default:
		for _, group := range found.Groups() {
			p.overview(group)
		}
		if t.Singular == reference.Metric {
			p.row("", reference.MetricNames)
		} else {
			fmt.Fprintf(p, "lgos-sim describe %s NAME shows one in full.\n", t.Singular)
		}
	}
	return nil
}

// overview prints the entries of one group, each with its first sentence.
func (p *printer) overview(group reference.Entries) {
	const widest = 32 // a longer name has a line of its own
	width := 0
	for _, e := range group {
		width = min(widest, max(width, results.Width(e.Name)))
	}
	if group[0].Group != "" {
		fmt.Fprintln(p, group[0].Group)
	}
	for _, e := range group {
		name, about := e.Name, headline(e.About)
		if results.Width(name) > width {
			fmt.Fprintln(p, "  "+name)
			name = ""
		}
		if e.Topic == reference.Metric { // its first sentence is only a label
			about = e.About
		}
		p.row(fmt.Sprintf("  %-*s  ", width, name), about)
	}
	fmt.Fprintln(p)
}

// entries prints entries with all their fields.
func (p *printer) entries(all reference.Entries) {
	for i, e := range all {
		if i > 0 {
			fmt.Fprintln(p)
		}
		title := e.Topic + " " + e.Name
		if e.Group != "" {
			title += " (" + e.Group + ")"
		}
		fmt.Fprintln(p, title)
		p.row("  ", e.About)
		if len(e.Fields) > 0 {
			fmt.Fprintln(p)
		}
		keys, types := 0, 0
		for _, f := range e.Fields {
			keys, types = max(keys, len(f.Key)), max(types, len(f.TypeText()))
		}
		for _, f := range e.Fields {
			p.row(fmt.Sprintf("  %-*s  %-*s  ", keys, f.Key, types, f.TypeText()), fieldText(f))
		}
	}
}

func fieldText(f reference.Field) string {
	text := f.About + "."
	switch {
	case f.Required:
		text += " Required."
	case f.Default != "":
		text += " Default: " + f.Default + "."
	}
	if f.Keys != "" {
		text += " See: describe " + f.Keys
	} else if t, ok := reference.FindTopic(f.Type); ok {
		text += " See: list " + t.Plural
	}
	return text
}
