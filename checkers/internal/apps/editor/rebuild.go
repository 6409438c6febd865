package editor

import (
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// block is a container or a leaf, without its content.
type block struct {
	id   apps.ID // zero for one that a request is expected to create
	kind string
	node apps.Object // its type and attributes

	token  *bool   // tells apart the blocks that a request is expected to create
	column apps.ID // of a cell
}

// leaf is a block with a marker, or the text before the first marker, which has the document's id.
type leaf struct {
	block
	path     []block // its containers, outermost first
	chars    []char
	runs     [][2]int // the ranges of the body that it has
	marker   cursor
	segments []apps.ID // the markers of its runs

	placeholder bool
}

// cursor names a character.
type cursor = [model.CursorBytes]byte

type char struct {
	value    rune
	position int // in the body
	inserter *model.Operation
	marks    map[string]apps.Object // by name; shared with other characters
}

func (l leaf) text() string {
	text := make([]byte, 0, len(l.chars))
	for _, c := range l.chars {
		text = utf8.AppendRune(text, c.value)
	}
	return string(text)
}

func (l leaf) has(c char) bool { return l.offsetOf([2]int{c.position, c.position + 1}) >= 0 }

// within reports whether a leaf is a block or inside it.
func (l leaf) within(id apps.ID) bool {
	return l.id == id || slices.ContainsFunc(l.path, func(b block) bool { return b.id == id })
}

// state is one line of a document.
type state struct {
	leaves   []leaf
	segments []leaf   // the leaves before the recorded changes; nil before schema 5
	visible  []cursor // the characters of the body
	spans    []span   // of the start of the body, and of each character
	history  *history
}

func newBlock(id apps.ID, kind string, attrs apps.Values) block {
	node, _ := typed(kind, attrs)
	return block{id: id, kind: kind, node: node, token: newToken(id)}
}

func newToken(id apps.ID) *bool {
	if id != (apps.ID{}) {
		return nil
	}
	return new(bool)
}

// is reports whether two blocks are the same one.
func (b block) is(other block) bool { return b.id == other.id && b.token == other.token }

// opSet is a set of the operations of a space.
type opSet struct{ indexes container.Bitset }

// has reports whether the set has an operation, which may be nil.
func (s *opSet) has(o *model.Operation) bool {
	return o != nil && o.Index >= 0 && s.indexes.Has(o.Index)
}

// pastOf returns the operations in the causal past of the one that created an element.
func pastOf(s *apps.Scene, e apps.ID) *opSet {
	return &opSet{s.Graph.Set.Space.PastOf(s.Graph.Creator(e))}
}

// acceptedBy returns the operations that a proposal's acceptances follow. It counts only the acceptances in a set, unless
// that is nil.
func acceptedBy(s *apps.Scene, proposal apps.ID, within *opSet) *opSet {
	var parents []*model.Operation
	for _, r := range s.Out(proposal, "accepted_in", "Document") {
		if s.Is(proposal, "Branch", "Suggestion") && (within == nil || within.has(s.Graph.Creator(r))) {
			parents = append(parents, s.Graph.Creator(r).Parents...)
		}
	}
	if parents == nil {
		return &opSet{}
	}
	return &opSet{s.Graph.Set.Space.Closure(nil, parents)}
}

// lineKey identifies a state among the views of a graph.
type lineKey struct{ document, line apps.ID }

// rebuild returns a line of a document: the main one if line is the document, or that of a version or a proposal.
func rebuild(s *apps.Scene, document, line apps.ID) state {
	if x, cached := s.Graph.Rendered[lineKey{document, line}].(state); cached {
		return x
	}
	var past *opSet
	if s.Is(line, "Version") {
		past = pastOf(s, line)
	}
	x := rebuildWithin(s, document, line, past)
	s.Graph.Rendered[lineKey{document, line}] = x
	return x
}

// rebuildWithin returns a line as some operations make it, or as all do if past is nil.
func rebuildWithin(s *apps.Scene, document, line apps.ID, past *opSet) state {
	return newHistory(s, document, line, past).read()
}

// markerPlane is a marker without its last byte.
const markerPlane = 0xF00

func markedBy(at cursor, marker rune) apps.ID {
	return apps.ID(append(slices.Clone(at[:32]), byte(marker)))
}

func cursorOf(inserter [32]byte, offset uint64) (c cursor) {
	copy(c[:], inserter[:])
	binary.BigEndian.PutUint32(c[32:], uint32(offset))
	return c
}

// withoutEmptyLead drops the leaf that has the document's id, if it has no text and is not the only one.
func withoutEmptyLead(leaves []leaf, document apps.ID) []leaf {
	if len(leaves) == 1 {
		return leaves
	}
	return slices.DeleteFunc(slices.Clone(leaves), func(l leaf) bool { return l.id == document && len(l.chars) == 0 })
}

func markAttrs(s *apps.Scene, document apps.ID, value cbor.RawMessage) apps.Values {
	const encodedHashSize = 2 + sha256.Size
	if len(value) != encodedHashSize {
		return apps.As[apps.Values](value)
	}
	for _, long := range apps.As[[]cbor.RawMessage](s.Graph.Value(document, "long_marks", "set")) {
		if string(apps.EncodeView(sha256.Sum256(long))) == string(value) {
			value = long
			break
		}
	}
	return apps.As[apps.Values](value)
}

// leafAt returns the leaf that a marker starts after the leaves so far, if it starts one. taken has these and their containers.
func (x state) leafAt(s *apps.Scene, document, id apps.ID, taken map[apps.ID]bool) (l leaf, ok bool) {
	b, parent, ok := blockOf(s, id)
	if !ok || !isLeaf(b.kind) || taken[id] {
		return l, false
	}
	path, ok := x.pathOf(s, document, b, parent)
	return leaf{block: b, path: path}, ok || b.kind != "tableRow"
}

// pathOf returns the containers in which a block was created, if they lead to the document as the schema allows.
func (x state) pathOf(s *apps.Scene, document apps.ID, inner block, parent apps.ID) (path []block, ok bool) {
	most := nestingIn(s)
	if hasChanges(s) {
		most = 1000 // the containers may have moved since
	}
	for ok = true; ok && parent != document; path = slices.Insert(path, 0, inner) {
		child := inner.kind
		inner, parent, ok = blockOf(s, parent)
		ok = ok && allows(inner.kind, child) && len(path) < most &&
			!slices.ContainsFunc(x.leaves, func(l leaf) bool { return l.id == inner.id })
	}
	if !ok || !allows("doc", inner.kind) {
		return nil, false
	}
	return path, true
}

// blockOf returns a block and its container from the three mutations that create it.
func blockOf(s *apps.Scene, id apps.ID) (b block, parent apps.ID, ok bool) {
	if s.State(id) == "missing" {
		return b, parent, false
	}
	made := decodedOnce(s.History.Ops[apps.CreatorOf(id[:])], id, decodeBlock)
	return made.block, made.parent, made.ok
}

// createdBlock is the result of blockOf for a block that is not missing.
type createdBlock struct {
	block
	parent apps.ID
	ok     bool
}

func decodeBlock(o *model.Operation, id apps.ID) createdBlock {
	made := o.Changes()[id[32]:]
	if len(made) < 3 || made[1].Code != model.SetRegister || made[1].Element != id || made[1].Name != "node" ||
		made[2].Code != model.CreateRelation || made[2].From != id || made[2].Name != "block_of" {
		return createdBlock{}
	}
	node := apps.As[apps.Values](made[1].Value)
	b := newBlock(id, node.Text("type"), node.Map("attrs"))
	return createdBlock{b, made[2].To, made[0].Name == b.vertexType()}
}

func (b block) vertexType() string {
	if b.kind == "heading" {
		return "Section"
	}
	return "Block"
}

// group is a block with its leaves.
type group struct {
	block
	leaves []leaf
	isLeaf bool
}

// childrenAt groups leaves by their block at a depth, in order of first appearance.
func childrenAt(leaves []leaf, depth int) (groups []group) {
	for _, l := range leaves {
		b := l.block
		if depth < len(l.path) {
			b = l.path[depth]
		}
		i := slices.IndexFunc(groups, func(g group) bool { return g.id == b.id })
		if i < 0 {
			i, groups = len(groups), append(groups, group{block: b, isLeaf: depth == len(l.path)})
		}
		groups[i].leaves = append(groups[i].leaves, l)
	}
	return groups
}

// walk visits the blocks from a depth on in reading order.
func walk(leaves []leaf, depth int, parent apps.ID, visit func(b block, parent apps.ID, text string)) {
	for _, g := range childrenAt(leaves, depth) {
		if g.isLeaf {
			visit(g.block, parent, g.leaves[0].text())
			continue
		}
		visit(g.block, parent, "")
		walk(g.leaves, depth+1, g.id, visit)
	}
}

func withContent(b block, content []apps.Object) apps.Object {
	node := maps.Clone(b.node)
	if len(content) > 0 {
		node["content"] = content
	}
	return node
}

// proseMirror returns a container's JSON.
func proseMirror(container block, leaves []leaf, depth int) apps.Object {
	var content []apps.Object
	paragraph := newBlock(apps.ID{}, "paragraph", nil)
	for _, g := range childrenAt(leaves, depth) {
		switch l := g.leaves[0]; {
		case !g.isLeaf:
			content = append(content, proseMirror(g.block, g.leaves, depth+1))
		case isTextBlock(l.kind) || len(l.chars) == 0:
			content = append(content, withContent(l.block, inline(l)))
		case l.kind == "tableRow":
			cell := withContent(newBlock(apps.ID{}, "tableCell", nil), []apps.Object{withContent(paragraph, inline(l))})
			content = append(content, withContent(l.block, []apps.Object{cell}))
		default:
			content = append(content, l.node, withContent(paragraph, inline(l)))
		}
	}
	if container.kind == "listItem" && content[0]["type"] != "paragraph" {
		content = slices.Insert(content, 0, paragraph.node)
	}
	return withContent(container, content)
}

// shownMarks returns the marks that TipTap's schema lets a character of a leaf have.
func (l leaf) shownMarks(c char) (marks []apps.Object) {
	if len(c.marks) == 0 {
		return nil
	}
	for _, name := range markNames() {
		if c.marks[name] != nil && l.kind != "codeBlock" && (name == "code" || c.marks["code"] == nil) {
			marks = append(marks, c.marks[name])
		}
	}
	return marks
}

func inline(l leaf) (content []apps.Object) {
	isBreak := func(c char) bool { return c.value == '\n' && l.kind != "codeBlock" }
	for rest := l.chars; len(rest) > 0; {
		marks, length := l.shownMarks(rest[0]), 1
		node := apps.Object{"type": "hardBreak"}
		if !isBreak(rest[0]) {
			key := marksKey(marks)
			for length < len(rest) && !isBreak(rest[length]) && marksKey(l.shownMarks(rest[length])) == key {
				length++
			}
			node = apps.Object{"type": "text", "text": leaf{chars: rest[:length]}.text()}
		}
		if len(marks) > 0 {
			node["marks"] = marks
		}
		content, rest = append(content, node), rest[length:]
	}
	return content
}

// marksKey returns the same text for equal lists of marks.
func marksKey(marks []apps.Object) string {
	if len(marks) == 0 {
		return ""
	}
	return string(apps.EncodeView(marks))
}
