package appview

import (
	"cmp"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/output/cbortext"
	"github.com/lifegraph-os/lgos-sim/results"
)

// escape replaces each character that could control a terminal with its escape sequence in Go.
func escape(text string) string {
	var b strings.Builder
	for _, r := range text {
		if cbortext.ControlsTerminal(r) {
			b.WriteString(strings.Trim(strconv.QuoteRuneToASCII(r), "'"))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

func width(text string) int { return utf8.RuneCountInString(escape(text)) }

func padded(text string, to int) string { return text + strings.Repeat(" ", max(to-width(text), 0)) }

// textWriter writes a page for a terminal. All output passes through line.
type textWriter struct {
	out      io.Writer
	selected string
}

// line writes one line.
func (w textWriter) line(text string) { fmt.Fprintln(w.out, strings.TrimRight(escape(text), " ")) }

// wrap writes a text after a prefix, and continues it below its own beginning.
func (w textWriter) wrap(prefix, text string) {
	indent := strings.Repeat(" ", width(prefix))
	for paragraph := range strings.SplitSeq(text, "\n") {
		line, used := prefix, len(indent)
		for word := range strings.SplitAfterSeq(paragraph, " ") {
			if used+width(word)-1 > results.Columns && used > len(indent) {
				w.line(line)
				line, used = indent, len(indent)
			}
			line, used = line+word, used+width(word)
		}
		w.line(line)
		prefix = indent
	}
}

// WriteHeading writes the line that says whose replica is shown.
func (r *Replica) WriteHeading(out io.Writer, moment string) {
	textWriter{out: out}.line(fmt.Sprintf("host %d at %s, space %s, role %s", r.host.id, moment, r.space.Name, r.role()))
}

// WriteSummaries writes a line for each application.
func (r *Replica) WriteSummaries(out io.Writer) {
	for _, a := range apps() {
		textWriter{out: out}.wrap(padded(a.name, 14), r.summaryOf(a))
	}
}

// WriteText writes the page for a terminal. An id at the start of a line names an element for --element.
func (p *Page) WriteText(out io.Writer) {
	w := textWriter{out, p.Selected}
	w.wrap(p.App+": ", p.Summary)
	if p.Notice != "" {
		w.line(p.Notice)
	}
	for _, b := range p.Nav {
		w.block(b, "")
	}
	if p.Title != "" {
		w.line("")
		w.wrap("== ", escape(p.Title)+"  "+spansText(p.Facts))
	}
	for _, column := range [][]Block{p.Main, p.Side} {
		for _, b := range column {
			w.block(b, "")
		}
	}
}

// spansText joins spans on one line.
func spansText(spans []Span) string {
	var parts []string
	for _, s := range spans {
		if parts = append(parts, s.Text); s.Tone != "" {
			parts[len(parts)-1] = "[" + s.Text + "]"
		}
	}
	return escape(strings.Join(parts, " "))
}

func (w textWriter) block(b Block, indent string) {
	if indent == "" {
		w.line("")
	}
	if b.Title != "" {
		w.line(indent + b.Title)
	}
	indent += "  "
	if b.IsEmpty() && b.Empty != "" {
		w.line(indent + b.Empty)
	}
	for _, c := range b.Cards {
		w.card(c, indent)
	}
	for _, column := range b.Columns {
		column.Title = fmt.Sprintf("%s (%d)", column.Title, len(column.Cards)+column.More)
		w.block(column, indent)
	}
	var stats [][]Span
	for _, s := range b.Stats {
		stats = append(stats, []Span{plain(s.Label), plain(s.Value)})
	}
	w.table(stats, indent)
	switch {
	case b.Table != nil:
		var head []Span
		for _, name := range b.Table.Head {
			head = append(head, plain(name))
		}
		w.table(append([][]Span{head}, b.Table.Rows...), indent)
	case b.Timeline != nil:
		w.timeline(b.Timeline, indent)
	case b.Graph != nil:
		w.graph(b.Graph, indent)
	case b.Document != nil:
		w.node(*b.Document, indent)
	}
	if b.More > 0 {
		w.line(fmt.Sprintf("%sand %d more", indent, b.More))
	}
}

func (w textWriter) card(c Card, indent string) {
	head := joined(c.By.Name, c.Action, c.Title, c.Note)
	spans := tags(when(c.Unread > 0, active, "%d unread", c.Unread))
	if p := c.Progress; p != nil {
		spans = append(spans, Span{Text: fmt.Sprintf("%d%%, %s", p.Percent, p.Text), Tone: neutral})
	}
	head = strings.TrimSpace(escape(head) + " " + spansText(append(spans, c.Tags...)))
	if id := shortID(c.ID); id != "" {
		if c.Current || c.ID == w.selected {
			indent = indent[2:] + "> "
		}
		indent += padded(id, 12)
	}
	if head != "" {
		w.wrap(indent, head)
		indent = strings.Repeat(" ", len(indent)+2)
	}
	if c.Quote != "" {
		w.wrap(indent+"| ", c.Quote)
	}
	if c.Text != "" {
		w.wrap(indent, c.Text)
	}
	for _, l := range c.Links {
		arrow := "-> "
		if l.Incoming {
			arrow = "<- "
		}
		where := strings.TrimSpace(fmt.Sprint(l.Target.To.App, " ", l.Type, " ", shortID(l.Target.To.Element)))
		w.wrap(indent+arrow, escape(joined(l.Label, spansText([]Span{l.Target}), where)))
	}
	for _, h := range c.Hints {
		w.line(fmt.Sprintf("%s* hint %s", indent, joined(h.Kind, h.By.Name)))
		for _, line := range h.Lines {
			w.wrap(indent+"    ", spansText(line))
		}
	}
	for _, child := range c.Children {
		w.card(child, indent)
	}
}

func (w textWriter) table(rows [][]Span, indent string) {
	const widest = 40
	widths := map[int]int{}
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], min(width(cell.Text), widest))
		}
	}
	for _, row := range rows {
		line := indent
		for i, cell := range row {
			line += padded(cell.Text, widths[i]) + "  "
		}
		w.line(line)
	}
}

func (w textWriter) timeline(t *Timeline, indent string) {
	const axis = 32
	from, to := t.span()
	rows := [][]Span{{plain(t.Unit), plain(padded(fmt.Sprintf("%.10g", from), axis) + fmt.Sprintf("%.10g", to))}}
	for _, b := range t.Bars {
		start, end := t.extent(b, axis)
		mark := strings.Repeat(cmp.Or(map[Tone]string{bad: "#", good: "-"}[b.Tone], "="), max(end-start, 1))
		if b.End <= b.Start {
			mark = "*"
		}
		rows = append(rows, []Span{plain(clip(b.Label.Text, 30)), plain(strings.Repeat(" ", start) + mark), plain(b.Note)})
	}
	w.table(rows, indent)
}

func (w textWriter) graph(g *Graph, indent string) {
	index := g.index()
	var rows [][]Span
	for _, e := range g.Edges {
		if from, to := index[e.From]-1, index[e.To]-1; from >= 0 && to >= 0 {
			name := func(v int) Span { return plain(clip(g.Vertices[v].Label.Text, 36)) }
			note := cmp.Or(e.Label, map[Tone]string{bad: "critical path"}[e.Tone])
			rows = append(rows, []Span{name(from), plain("->"), name(to), plain(note)})
		}
	}
	if w.table(rows, indent); len(rows) == 0 {
		w.line(indent + "None.")
	}
}

// WriteText writes any view as an outline.
func (v Value) WriteText(out io.Writer) { textWriter{out: out}.outline("", "", v) }

func (w textWriter) outline(indent, label string, v Value) {
	keys, items := v.keys(), v.items()
	if len(keys)+len(items) == 0 {
		text := cmp.Or(v.String(), "null")
		if v.v == "" {
			text = `""`
		}
		w.line(indent + label + text)
		return
	}
	if label != "" {
		w.line(indent + label)
		indent += "  "
	}
	for _, key := range keys {
		w.outline(indent, key+": ", v.get(key))
	}
	for _, item := range items {
		w.outline(indent, "- ", item)
	}
}
