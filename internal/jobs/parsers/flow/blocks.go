package flow

import (
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// Image adds an image, whose address comes from Embed or Address. Images are blocks, so one splits its paragraph.
func (f *Flow) Image(src, alt string) {
	if src != "" {
		n := f.Node("image")
		n.Attrs.Alt = f.label(alt)
		f.countAttribute(src + n.Attrs.Alt)
		if strings.HasPrefix(src, ingest.HashPrefix) {
			n.Attrs.Src = src
		} else {
			n.Attrs.Title = src
			f.Note("images outside the file were not fetched; each has its address as its title")
		}
		f.Add(n)
	}
}

// Code adds preformatted text.
func (f *Flow) Code(text, language string) {
	text = strings.TrimRight(f.clean(text), " \t\n")
	if text != "" {
		f.countText(len(text))
		n := f.Node("codeBlock", f.Node("text"))
		n.Content[0].Text, n.Attrs.Language = text, Clip(language, 32)
		f.Add(n)
	}
}

// Quote adds the blocks of another flow as a quote.
func (f *Flow) Quote(content *Flow) {
	if blocks := content.Blocks(); len(blocks) > 0 {
		f.Add(f.Node("blockquote", blocks...))
	}
}

// Cell is a cell of a table. A span of 0 counts as 1.
type Cell struct {
	*Flow
	Header        bool
	Columns, Rows int
	node          *ingest.Node
}

// NewCell returns an empty cell. It counts against the limit on nodes at once, as does NewItem, since a parser collects
// many before it adds them.
func (d *Document) NewCell() *Cell { return &Cell{Flow: d.NewFlow(), node: d.Node("tableCell")} }

// Table adds a table, unless it has no cell. A row lists the cells that begin in it.
func (f *Flow) Table(rows [][]*Cell) {
	table, cells := f.Node("table"), 0
	for i, row := range rows {
		r := f.Node("tableRow")
		for _, c := range row {
			n := c.node
			n.Content = c.Blocks()
			if c.Header {
				n.Type = "tableHeader"
			}
			if len(n.Content) == 0 {
				n.Content = append(n.Content, f.Node("paragraph"))
			}
			if max(c.Columns, min(c.Rows, len(rows)-i)) > ingest.MaxSpan {
				f.Note("cells were cut to span " + strconv.Itoa(ingest.MaxSpan) + " columns or rows")
			}
			n.Attrs.Colspan = min(max(c.Columns, 1), ingest.MaxSpan)
			n.Attrs.Rowspan = min(max(c.Rows, 1), ingest.MaxSpan, len(rows)-i)
			r.Content = append(r.Content, n)
		}
		table.Content, cells = append(table.Content, r), cells+len(row)
	}
	if cells > 0 {
		f.Add(table)
	}
}

// CheckBox returns the character for a check box or a radio button.
func CheckBox(checked bool) string {
	if checked {
		return "☒"
	}
	return "☐"
}
