package flow

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// Image adds an image, whose address comes from Embed or Address. Images are blocks, so one splits its paragraph.
func (f *Flow) Image(src, alt string) {
	if src != "" {
		n := f.Node("image")
		if n.Attrs.Alt = Clip(alt, ingest.MaxLabel); strings.HasPrefix(src, ingest.HashPrefix) {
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
	if text = strings.TrimRight(clean(text), " \t\n"); text != "" {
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

// maxStart limits the first number of a list.
const maxStart = 1_000_000

// List adds a list of some items, unless there is none. start is the first number of an ordered one.
func (f *Flow) List(ordered bool, start int, items []*Flow) {
	if len(items) == 0 {
		return
	}
	list := f.Node("bulletList")
	if ordered {
		list.Type, list.Attrs.Start = "orderedList", min(max(start, 1), maxStart)
	}
	for _, item := range items {
		blocks := item.Blocks()
		if len(blocks) == 0 || blocks[0].Type != "paragraph" { // an item begins with one
			blocks = append([]*ingest.Node{f.Node("paragraph")}, blocks...)
		}
		list.Content = append(list.Content, f.Node("listItem", blocks...))
	}
	f.Add(list)
}

// Cell is a cell of a table. A span of 0 counts as 1.
type Cell struct {
	*Flow
	Header        bool
	Columns, Rows int
}

// Table adds a table, unless it has no cell. A row lists the cells that begin in it.
func (f *Flow) Table(rows [][]*Cell) {
	table, cells := f.Node("table"), 0
	for i, row := range rows {
		r := f.Node("tableRow")
		for _, c := range row {
			n := f.Node("tableCell", c.Blocks()...)
			if c.Header {
				n.Type = "tableHeader"
			}
			if len(n.Content) == 0 {
				n.Content = append(n.Content, f.Node("paragraph"))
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
