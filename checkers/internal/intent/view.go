package intent

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
)

// view is one line of a document, as a client was shown it.
type view struct {
	document *document
	line     id            // the document, or what as_of named
	blocks   []*block      // in reading order, containers too
	values   map[rune]bool // of its characters; nil until has needs them
	spanning map[id]bool   // the tables of which a cell spans several rows or columns
}

// block is a block as it was shown. Consecutive views share those that are equal.
type block struct {
	id, parent  id
	kind        string
	text        []rune
	placeholder bool

	encoded    string       // while it is the latest form
	characters []*character // of its text
	learnt     bool         // from a view of the main line
	standing   standing
}

// find returns a block, or nil.
func (v *view) find(wanted id) *block {
	for _, b := range slices.Backward(v.blocks) {
		if b.id == wanted {
			return b
		}
	}
	return nil
}

// has reports whether an earlier view has a character.
func (v *view) has(value rune) bool {
	if v.values == nil {
		v.values = map[rune]bool{}
		for _, b := range v.blocks {
			for _, c := range b.text {
				v.values[c] = true
			}
		}
	}
	return v.values[value]
}

// between returns the blocks from one up to another in reading order, or nil if the view lacks one.
func (v *view) between(first, last id) (ids []id) {
	from := slices.IndexFunc(v.blocks, func(b *block) bool { return b.id == first })
	to := slices.IndexFunc(v.blocks, func(b *block) bool { return b.id == last })
	for i := from; from >= 0 && i <= to; i++ {
		ids = append(ids, v.blocks[i].id)
	}
	return ids
}

// decodeView reads a reply to view_document. It returns nil if that shows no document.
func decodeView(d *document, line id, body []byte) *view {
	var exists bool
	var blocks, content replycbor.Item
	for key, value := range replycbor.Item(body).Entries() {
		switch string(key.Text()) {
		case "exists":
			exists = value.IsTrue()
		case "blocks":
			blocks = value
		case "content":
			content = value
		}
	}
	if !exists {
		return nil
	}
	v := &view{document: d, line: line, blocks: make([]*block, 0, len(d.blocks))}
	for item := range blocks.Items() {
		v.blocks = append(v.blocks, d.blockOf(item))
	}
	v.findSpanningTables(content)
	return v
}

// blockOf decodes an item of a view's blocks, unless the block was last shown so.
func (d *document) blockOf(item replycbor.Item) *block {
	if known := d.cards[string(item)]; known != nil {
		return known
	}
	b := decodeBlock(item)
	b.encoded = string(item)
	b.characters = make([]*character, len(b.text))
	for i, value := range b.text {
		b.characters[i] = d.character(value)
	}
	if before := d.latest[b.id]; before != nil {
		delete(d.cards, before.encoded)
		before.encoded = ""
	}
	d.latest[b.id] = &b
	d.cards[b.encoded] = &b
	return &b
}

func decodeBlock(item replycbor.Item) (b block) {
	for key, value := range item.Entries() {
		switch string(key.Text()) {
		case "block":
			copy(b.id[:], value.Bytes())
		case "parent":
			copy(b.parent[:], value.Bytes())
		case "type":
			b.kind = string(value.Text())
		case "text":
			b.text = bytes.Runes(value.Text())
		case "placeholder":
			b.placeholder = value.IsTrue()
		}
	}
	return b
}

// findSpanningTables fills spanning. The view's content has no ids, but its tables are in the order of the blocks.
func (v *view) findSpanningTables(content replycbor.Item) {
	if !maySpan(content) {
		return
	}
	var tables []id
	for _, b := range v.blocks {
		if b.kind == "table" {
			tables = append(tables, b.id)
		}
	}
	if len(tables) == 0 {
		return
	}
	v.spanning = map[id]bool{}
	var visit func(node replycbor.Item, table id)
	visit = func(node replycbor.Item, table id) {
		var attrs, children replycbor.Item
		for key, value := range node.Entries() {
			switch string(key.Text()) {
			case "type":
				if string(value.Text()) == "table" && len(tables) > 0 {
					table, tables = tables[0], tables[1:]
				}
			case "attrs":
				attrs = value
			case "content":
				children = value
			}
		}
		if spans(attrs) {
			v.spanning[table] = true
		}
		for child := range children.Items() {
			visit(child, table)
		}
	}
	visit(content, id{})
}

// maySpan reports whether the name of a span may be followed by another value than 1, without decoding the content.
func maySpan(content []byte) bool {
	return bytes.Count(content, []byte("span")) > bytes.Count(content, []byte("span\x01"))
}

// spans reports whether attributes are those of a cell that spans several rows or columns.
func spans(attrs replycbor.Item) bool {
	for name, attr := range attrs.Entries() {
		n, _ := attr.Uint()
		if n > 1 && (string(name.Text()) == "colspan" || string(name.Text()) == "rowspan") {
			return true
		}
	}
	return false
}

func holdsText(kind string) bool {
	return kind == "paragraph" || kind == "heading" || kind == "codeBlock"
}

func isCell(kind string) bool { return kind == "tableCell" || kind == "tableHeader" }

// textBefore returns the last block that holds text before a given one, or nil.
func (v *view) textBefore(b id) (before *block) {
	for i := range v.blocks {
		if v.blocks[i].id == b {
			return before
		}
		if holdsText(v.blocks[i].kind) {
			before = v.blocks[i]
		}
	}
	return nil
}

// surroundings returns a block's parent, and the blocks from the leaf before it to the leaf after it.
func (v *view) surroundings(b id) []id {
	from := slices.IndexFunc(v.blocks, func(x *block) bool { return x.id == b })
	if from < 0 {
		return nil
	}
	isLeaf := func(i int) bool { return i+1 == len(v.blocks) || v.blocks[i+1].parent != v.blocks[i].id }
	around, inside := []id{v.blocks[from].parent}, map[id]bool{b: true}
	for from > 0 && !isLeaf(from-1) {
		from--
	}
	passed := false
	for i := max(from-1, 0); i < len(v.blocks); i++ {
		x := v.blocks[i]
		around = append(around, x.id)
		inside[x.id] = inside[x.id] || inside[x.parent]
		passed = passed || x.id == b
		if passed && !inside[x.id] && isLeaf(i) {
			break
		}
	}
	return around
}

func (v *view) children(parent id) (list []id) {
	for _, b := range v.blocks {
		if b.parent == parent && b.id != parent {
			list = append(list, b.id)
		}
	}
	return list
}

// grid returns the cells of a table by row.
func (v *view) grid(table id) (rows [][]id) {
	for _, row := range v.children(table) {
		rows = append(rows, v.children(row))
	}
	return rows
}

func isRectangular(rows [][]id) bool {
	return !slices.ContainsFunc(rows, func(row []id) bool { return len(row) != len(rows[0]) })
}
