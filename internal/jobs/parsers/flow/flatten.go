package flow

import "github.com/lifegraph-os/lgos-sim/node/ingest"

// NoteFlattened is the note on structure that is too deep.
const NoteFlattened = "structure that is nested too deep was flattened"

// fit returns blocks in which nothing has more than room containers around it. A container that does not fit is replaced
// by its blocks, in order.
func (d *Document) fit(blocks []*ingest.Node, room int) []*ingest.Node {
	fitted := make([]*ingest.Node, 0, len(blocks))
	for _, n := range blocks {
		levels, holders := holdersOf(n)
		if levels <= room {
			for _, holder := range holders {
				holder.Content = d.fit(holder.Content, room-levels)
			}
			fitted = append(fitted, n)
			continue
		}
		d.Note(NoteFlattened)
		for i, holder := range holders {
			content := d.fit(holder.Content, room)
			if holder.Type == "listItem" {
				marker := Marker{Ordered: n.Type == "orderedList", Type: n.Attrs.Type, Number: n.Attrs.Start + i}
				content = d.labelled(marker.label(), content)
			}
			fitted = append(fitted, content...)
		}
	}
	return fitted
}

// holdersOf returns the nodes that hold the blocks of a container, and how many containers are around those blocks.
func holdersOf(n *ingest.Node) (levels int, holders []*ingest.Node) {
	switch n.Type {
	case "blockquote":
		return 1, []*ingest.Node{n}
	case "bulletList", "orderedList":
		return 2, n.Content
	case "table":
		for _, row := range n.Content {
			holders = append(holders, row.Content...)
		}
		return 3, holders
	}
	return 0, nil
}
