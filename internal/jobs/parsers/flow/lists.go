package flow

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// Marker is what a list shows before an item.
type Marker struct {
	Ordered bool
	Type    string // as in ingest.Attrs
	Number  int
}

// label returns the marker as text.
func (m Marker) label() string {
	if !m.Ordered {
		return "•"
	}
	return ingest.Attrs{Type: m.Type}.Label(m.Number) + "."
}

// Item is an item of a list.
type Item struct {
	*Flow
	Marker
	node *ingest.Node
}

// NewItem returns an empty item.
func (d *Document) NewItem(m Marker) *Item {
	return &Item{Flow: d.NewFlow(), Marker: m, node: d.Node("listItem")}
}

// List adds items, each with its own marker. The editor's lists count up from their start, so a new list begins wherever
// the numbers do anything else. An item whose number no list can begin with becomes a paragraph that has it as text.
func (f *Flow) List(items []*Item) {
	const maxNumber = 1_000_000_000
	var list *ingest.Node
	var next Marker // what would continue the list
	for _, item := range items {
		blocks := item.Blocks()
		if item.Ordered && (item.Number < 1 || item.Number > maxNumber) {
			f.Add(f.labelled(item.label(), blocks)...)
			list = nil
			continue
		}
		if list == nil || item.Ordered != next.Ordered || item.Ordered && item.Marker != next {
			list = f.Node("bulletList")
			if item.Ordered {
				list.Type = "orderedList"
				list.Attrs = ingest.Attrs{Start: item.Number, Type: item.Type}
			}
			f.Add(list)
		}
		item.node.Content = f.withParagraph(blocks)
		list.Content = append(list.Content, item.node)
		next = item.Marker
		next.Number++
	}
}

// withParagraph returns blocks that begin with a paragraph, as those of an item must.
func (d *Document) withParagraph(blocks []*ingest.Node) []*ingest.Node {
	if len(blocks) == 0 || blocks[0].Type != "paragraph" {
		return slices.Insert(blocks, 0, d.Node("paragraph"))
	}
	return blocks
}

// labelled returns blocks whose text begins with a label.
func (d *Document) labelled(label string, blocks []*ingest.Node) []*ingest.Node {
	blocks = d.withParagraph(blocks)
	text := d.Node("text")
	text.Text = label
	if len(blocks[0].Content) > 0 {
		text.Text += " "
	}
	d.countText(len(text.Text))
	blocks[0].Content = slices.Insert(blocks[0].Content, 0, text)
	return blocks
}
