package document

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// vertex is what the creating operation says of a block.
type vertex struct {
	Type  string
	Attrs Attrs

	id, parent op.Element
	created    *op.Operation
}

// reader reads a body by its markers and their vertices alone, as schema 4 does.
type reader struct {
	*Tree
	source   Source
	maxDepth int
	cache    *Cache
	missing  map[op.ID]bool // the operations in which it has found no vertex that it looked for
}

func newReader(source Source, line Line, maxDepth int) *reader {
	tree := newTree(line.Document, len(line.Cache.vertices))
	return &reader{Tree: tree, source: source, maxDepth: maxDepth, cache: line.Cache, missing: map[op.ID]bool{}}
}

// scan fills in the tree, without the texts. Containers are in the order of their first leaves.
func (r *reader) scan(body *crdt.Text) {
	if body.Len() == 0 {
		r.addLeaf(r.lead(), nil, 0)
	}
	position := 0
	addText := func(n int) {
		if position == 0 {
			r.addLeaf(r.lead(), nil, 0)
		}
		position += n
		leaf := r.Leaves[len(r.Leaves)-1]
		leaf.Runs[0].To = position
		leaf.Segments[0].To = position
		leaf.Segments[0].End = position
	}
	for rest := body.String(); rest != ""; {
		text, _, _ := strings.Cut(rest, markerPrefix)
		if text != "" {
			addText(utf8.RuneCountInString(text))
			rest = rest[len(text):]
			continue
		}
		c, size := utf8.DecodeRuneInString(rest)
		rest = rest[size:]
		if IsMarker(c) && r.addMarked(body.Cursor(uint32(position+1)), c, position+1) {
			position++
		} else {
			addText(1)
		}
	}
}

// lead returns the paragraph for the text before the first marker.
func (r *reader) lead() *vertex { return &vertex{id: r.Root.ID, Type: Paragraph} }

// addMarked adds the leaf that a marker names, and reports whether there is one.
func (r *reader) addMarked(cursor crdt.Cursor, marker rune, start int) bool {
	v := r.vertex(markedBy(cursor, marker))
	if v == nil || r.byID[v.id] != nil || !mayBeLeaf(v.Type) {
		return false
	}
	path, ok := r.path(v)
	if !ok && v.Type == TableRow {
		return false
	}
	r.addLeaf(v, path, start)
	return true
}

// markedBy returns the id that a marker names.
func markedBy(cursor crdt.Cursor, marker rune) op.Element {
	return op.ElementOf(op.ID(cursor[:len(op.ID{})]), uint8(marker-firstMarker))
}

// vertex returns a block's vertex, or nil if it is not visible or not as CreateBlock writes it.
func (r *reader) vertex(id op.Element) *vertex {
	v := r.cache.vertex(r.source, id)
	if v == nil {
		r.missing[id.Op()] = true
	}
	return v
}

// readVertex reads the creating operation, since a version may have a section that was deleted later.
func readVertex(source Source, id op.Element) *vertex {
	view, visible := source(id).Get(id)
	if !visible || view.Relation || view.Type != BlockType && view.Type != SectionType {
		return nil
	}
	m := view.Created.Mutations[id.Index():]
	if !isOfFormat(view.Created) || len(m) < 3 || m[1].Code != op.Register || m[1].Element != id || m[1].Prop != NodeProp ||
		m[2].Code != op.CreateRelation || m[2].From != id || m[2].Type != BlockOf {
		return nil
	}
	v := &vertex{id: id, parent: m[2].To, created: view.Created}
	v.Type, v.Attrs = decodeNode(m[1].Value)
	if v.Type == "" || (v.Type == Heading) != (view.Type == SectionType) {
		return nil
	}
	return v
}

// isOfFormat reports whether the format's rules govern what an operation creates. They do not for a generic request.
func isOfFormat(o *op.Operation) bool {
	schema, _ := op.SchemaOf(o.Kind)
	return schema >= 4
}

// decodeAttrs returns stored attributes in normal form, with defaults for what is invalid.
func decodeAttrs(of string, stored cbor.RawMessage) Attrs {
	if attributes(of) == nil {
		return nil
	}
	var given Attrs
	if len(stored) == 0 || cbor.Unmarshal(stored, &given) != nil {
		given = nil
	}
	attrs, _ := CleanAttrs(of, given)
	return attrs
}

// path returns the containers of a block, from the inside out, if they lead to the document as the schema allows.
func (r *reader) path(v *vertex) (path []*vertex, ok bool) {
	for v.parent != r.Root.ID {
		parent := r.vertex(v.parent)
		if parent == nil || !MayContain(parent.Type, v.Type) || len(path) == r.maxDepth {
			return nil, false
		}
		shown := r.byID[parent.id]
		if shown != nil && len(shown.Children) == 0 { // a row with a marker of its own
			return nil, false
		}
		path = append(path, parent)
		v = parent
	}
	if !MayContain(Doc, v.Type) {
		return nil, false
	}
	return path, true
}

func (r *reader) addLeaf(v *vertex, path []*vertex, start int) {
	parent := r.Root
	for _, c := range slices.Backward(path) {
		if r.byID[c.id] == nil {
			r.attach(parent, &Block{ID: c.id, Stored: c.id, Type: c.Type, Attrs: c.Attrs})
		}
		parent = r.byID[c.id]
	}
	s := &Segment{ID: v.id, From: start, To: start, End: start, Visible: v.id != r.Root.ID, Origin: parent.ID}
	leaf := &Block{ID: v.id, Stored: v.id, Type: v.Type, Attrs: v.Attrs, Runs: []Run{{start, start, s}}, Segments: []*Segment{s}}
	r.Leaves = append(r.Leaves, r.attach(parent, leaf))
}
