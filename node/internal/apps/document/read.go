package document

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Block is a block of a document that was read.
type Block struct {
	ID       op.Element
	Type     string
	Attrs    Attrs
	Parent   *Block
	Children []*Block // in the order of their first leaves; none for a leaf
	Depth    int      // the number of containers around it
	// Start and End delimit a leaf's text in the body. Its marker, if it has one, is just before Start.
	Start, End int
	Text       string

	spans []span
}

// Tree is a document that was read. Whatever was written to the graph, it is valid in TipTap's schema, and has each
// character of the body once:
//   - A leaf whose containers are missing, too deep or not allowed around it is at the top level.
//   - A marker that names no leaf, or repeats an earlier one, is the character U+FFFD.
//   - Text before the first marker is a paragraph with the id of the document. So is an empty document.
//   - Text in a leaf that holds none, such as an image, is shown as a paragraph after it.
type Tree struct {
	Root   *Block
	Leaves []*Block // in the order of the body

	byID map[op.Element]*Block
}

// Find returns a block that is in the document, or nil.
func (t *Tree) Find(id op.Element) *Block { return t.byID[id] }

// Source returns the graph, in order to read one element. kit.Space.Graph is one.
type Source func(op.Element) *graph.Graph

// Read reads a document, given its body.
func Read(source Source, document op.Element, body *crdt.Text) *Tree {
	t := &Tree{Root: &Block{ID: document, Type: Doc, Depth: -1}, byID: map[op.Element]*Block{}}
	r := reader{Tree: t, source: source, containers: map[op.Element]*vertex{}}
	characters := []rune(body.String())
	leaf := &Block{ID: document, Type: Paragraph}
	if len(characters) == 0 {
		r.addLeaf(leaf, nil)
	}
	for i, c := range characters {
		if IsMarker(c) {
			cursor := body.Cursor(uint32(i + 1))
			id := op.ElementOf(op.ID(cursor[:len(op.ID{})]), uint8(c-firstMarker))
			if v := r.vertex(id); v != nil && t.byID[id] == nil && mayBeLeaf(v.Type) {
				next := &Block{ID: id, Type: v.Type, Attrs: v.Attrs, Start: i + 1, End: i + 1}
				if path, ok := r.path(v); ok || v.Type != TableRow {
					leaf = next
					r.addLeaf(leaf, path)
					continue
				}
			}
			characters[i] = '\uFFFD'
		}
		if leaf.End = i + 1; i == 0 {
			r.addLeaf(leaf, nil)
		}
	}
	r.format(characters, body.Marks())
	return t
}

// vertex is what the creating operation says of a block.
type vertex struct {
	Type  string
	Attrs Attrs

	id, parent op.Element
}

type reader struct {
	*Tree
	source     Source
	containers map[op.Element]*vertex
}

// vertex returns a block's vertex, or nil if it is not visible or not as CreateBlock writes it. It reads the creating
// operation, since a version may have a section that was deleted later.
func (r *reader) vertex(id op.Element) *vertex {
	view, visible := r.source(id).Get(id)
	if !visible || view.Relation || view.Type != BlockType && view.Type != SectionType {
		return nil
	}
	schema, _ := op.SchemaOf(view.Created.Kind)
	m := view.Created.Mutations[id.Index():]
	if schema < 4 || len(m) < 3 || m[1].Code != op.Register || m[1].Element != id || m[1].Prop != NodeProp ||
		m[2].Code != op.CreateRelation || m[2].From != id || m[2].Type != BlockOf {
		return nil
	}
	var node map[string]cbor.RawMessage
	v := &vertex{id: id, parent: m[2].To}
	if cbor.Unmarshal(m[1].Value, &node) != nil || cbor.Unmarshal(node["type"], &v.Type) != nil ||
		(v.Type == Heading) != (view.Type == SectionType) {
		return nil
	}
	v.Attrs = decodeAttrs(v.Type, node["attrs"])
	return v
}

// decodeAttrs returns stored attributes in normal form, with defaults for what is invalid.
func decodeAttrs(of string, stored cbor.RawMessage) Attrs {
	var given Attrs
	if len(stored) == 0 || cbor.Unmarshal(stored, &given) != nil {
		given = nil
	}
	attrs, _ := CleanAttrs(of, given)
	return attrs
}

// path returns the containers of a leaf, from the inside out, if they lead to the document as the schema allows.
func (r *reader) path(v *vertex) (path []*vertex, ok bool) {
	for v.parent != r.Root.ID {
		parent, known := r.containers[v.parent]
		if !known {
			parent = r.vertex(v.parent)
			r.containers[v.parent] = parent
		}
		if parent == nil || !MayContain(parent.Type, v.Type) || len(path) == MaxNesting {
			return nil, false
		}
		if b := r.byID[parent.id]; b != nil && len(b.Children) == 0 { // a row with a marker of its own
			return nil, false
		}
		path, v = append(path, parent), parent
	}
	if !MayContain(Doc, v.Type) {
		return nil, false
	}
	return path, true
}

func (r *reader) addLeaf(leaf *Block, path []*vertex) {
	parent := r.Root
	attach := func(b *Block) {
		b.Parent, b.Depth, r.byID[b.ID] = parent, parent.Depth+1, b
		parent.Children = append(parent.Children, b)
	}
	for _, v := range slices.Backward(path) {
		if r.byID[v.id] == nil {
			attach(&Block{ID: v.id, Type: v.Type, Attrs: v.Attrs})
		}
		parent = r.byID[v.id]
	}
	attach(leaf)
	r.Leaves = append(r.Leaves, leaf)
}

// format gives each leaf its text and its spans.
func (r *reader) format(characters []rune, marked []crdt.Marked) {
	types := MarkTypes()
	ranges := make([][]crdt.Marked, len(types)) // those of one type are disjoint and ascending
	for _, m := range marked {
		if i := slices.Index(types, m.Name); i >= 0 {
			ranges[i] = append(ranges[i], m)
		}
	}
	values := r.markValues()
	for _, leaf := range r.Leaves {
		leaf.Text = string(characters[leaf.Start:leaf.End])
		for from := leaf.Start; from < leaf.End; {
			var marks []Mark
			to := leaf.End
			for i := range ranges {
				for len(ranges[i]) > 0 && ranges[i][0].To <= from {
					ranges[i] = ranges[i][1:]
				}
				if len(ranges[i]) == 0 {
					continue
				}
				if m := ranges[i][0]; m.From > from {
					to = min(to, m.From)
				} else {
					to, marks = min(to, m.To), append(marks, Mark{m.Name, decodeAttrs(m.Name, values(m.Value))})
				}
			}
			leaf.spans, from = append(leaf.spans, span{string(characters[from:to]), marks}), to
		}
	}
}

// markValues returns a function that replaces the hash of a long value with that value.
func (r *reader) markValues() func(cbor.RawMessage) cbor.RawMessage {
	var long map[string]cbor.RawMessage
	return func(value cbor.RawMessage) cbor.RawMessage {
		if !bytes.HasPrefix(value, []byte("\x58\x20")) { // a string of 32 bytes
			return value
		}
		if long == nil {
			long = map[string]cbor.RawMessage{}
			for _, v := range r.source(r.Root.ID).Set(r.Root.ID, LongMarks) {
				long[string(hashValue(v))] = v
			}
		}
		return long[string(value)]
	}
}

// Node returns a block and its content as ProseMirror JSON.
func (b *Block) Node() Node {
	n := Node{Type: b.Type, Attrs: b.Attrs}
	if HoldsText(b.Type) {
		n.Content = inline(b.Type, b.spans)
	}
	if b.Type == TableRow && b.Text != "" {
		n.Content = []Node{{Type: TableCell, Attrs: decodeAttrs(TableCell, nil), Content: []Node{b.strayText()}}}
	}
	for _, child := range b.Children {
		if n.Content = append(n.Content, child.Node()); child.Text != "" && !HoldsText(child.Type) && child.Type != TableRow {
			n.Content = append(n.Content, child.strayText())
		}
	}
	n.Content = filled(b.Type, n.Content)
	return n
}

// strayText returns the paragraph for text that a concurrent edit left in a leaf that holds none.
func (b *Block) strayText() Node { return Node{Type: Paragraph, Content: inline(Paragraph, b.spans)} }

// Walk calls visit for each descendant of a block, in reading order.
func (b *Block) Walk(visit func(*Block)) {
	for _, child := range b.Children {
		visit(child)
		child.Walk(visit)
	}
}
