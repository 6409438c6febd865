package markup

import (
	"cmp"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// addControl adds the value that a control of a form shows.
func (p *page) addControl(f *flow.Flow, n *html.Node, style flow.Style) {
	if !p.admits(n, textOf(n, "value")+allText(n)) {
		f.Separate()
		return
	}
	switch n.DataAtom {
	case atom.Input:
		f.Apart(p.valueOf(n), style)
	case atom.Select:
		f.Apart(p.choiceOf(n), style)
	case atom.Textarea:
		f.Separate()
		f.Text(allText(n), style)
		f.Separate()
	default: // a gauge
		if has(n, "value") {
			f.Apart(textOf(n, "value")+"/"+cmp.Or(textOf(n, "max"), "1"), style)
		}
	}
}

func (p *page) valueOf(input *html.Node) string {
	value := textOf(input, "value")
	switch strings.ToLower(textOf(input, "type")) {
	case "checkbox", "radio":
		return flow.CheckBox(has(input, "checked"))
	case "image":
		return textOf(input, "alt")
	case "hidden", "file":
		return ""
	case "password":
		if value != "" {
			p.Note(flow.NotePasswords)
		}
		return ""
	}
	return value
}

// choiceOf returns the options that are selected. A drop-down list without one shows its first.
func (p *page) choiceOf(list *html.Node) string {
	var all, chosen []string
	walk(list, func(n *html.Node) bool {
		if n.DataAtom != atom.Option {
			return true
		}
		all = append(all, cmp.Or(textOf(n, "label"), strings.TrimSpace(allText(n))))
		if has(n, "selected") {
			chosen = append(chosen, all[len(all)-1])
		}
		return false
	})
	if !has(list, "multiple") && len(all) > 0 {
		chosen = append(all[:1:1], chosen...)
		chosen = chosen[len(chosen)-1:]
	}
	if len(chosen) < len(all) {
		p.Note("the options of forms that are not chosen were left out")
	}
	return strings.Join(chosen, ", ")
}
