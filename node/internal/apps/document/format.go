// Package document is the graph format of a rich-text document, and its conversion to and from ProseMirror JSON
// (APP-EDITOR, INGEST-1).
//
// All content of a Document is in one text, its body. A leaf block, such as a paragraph, is a marker character and the
// characters up to the next marker. Splitting inserts a marker and merging deletes one, so concurrent typing follows the
// text that it was typed into. A marker names a vertex of the operation that inserted it. That vertex never changes: it
// has the block's type and attributes, and a relation to its container. A container, such as a list or a table cell, has
// no marker, and is in the document while one of its leaves is.
//
// Each leaf is inserted with a last character that the same operation deletes. This terminator bounds the marks that grow,
// and separates typing at the end of the leaf from blocks that are inserted after it.
//
// That is all in schema 4, which cannot tell a deletion from a merge, nor change a block. In schema 5 an operation also
// records what its user meant, as Changes. A Layout applies these in the order of the operations' clocks. There a marker
// and its text are a segment, also after the marker is deleted, and a leaf is a list of segments. Type, parent and position
// then belong to the layout, and the vertex only has their first values. A node of schema 4 ignores the changes, and still
// shows all text.
//
// # Encoding
//
// A marker is the character U+F0000 plus the index of its vertex in the operation that inserts both.
//
// In schema 5 an operation also records its changes in the document's set long_marks, which schema 4 lets any writer grow,
// so older nodes agree on the graph. Only undo_edit, redo_edit and restore_blocks are new kinds.
//
// A change is the CBOR array [action, blocks, to, seen, before, data]. An element of the same operation is its index as one
// byte, and the document's id stands for none. Lists longer than 50 are spread over several changes. [Action] lists the
// actions. The data of a creation is a hash of the neighbours and the content, if that has no text. A neighbour that has
// such a hash is named by it.
//
// An operation that deletes or merges still deletes the characters and markers, for older nodes. A marker that a change
// names goes on beginning its segment.
//
// # Layout
//
// A reader lays out the operations before the first recorded one as schema 4 does. It applies the others by (clock, id), as
// in Kleppmann's movable tree (2021). A change that no longer makes sense has no effect. A deletion also hides all that is
// added to what it deletes. Of an operation's undos and redos, the last wins.
//
//   - Order comes before containers. Leaves and tables are in a sequence, one for the document and one for each cell.
//     Quotes, lists and items only group neighbours, so nesting never reorders text. A container that another block
//     interrupts is shown again as a piece, with a derived id, and a piece of a list joins a neighbouring list of its type.
//     The next change of structure records the pieces as its user saw them.
//   - An anchor follows splits. What goes after a block, or merges into it, goes after the parts that others split from it
//     concurrently.
//   - Equal changes are one. A split with the data of a concurrent one adds its segment to that leaf. If a block was put
//     into other new containers concurrently, the later operation's like containers stand for those. Of equal insertions,
//     and equal splits at the end of a text, those with text are shown, or else the first.
//   - Undone operations keep their blocks in the layout, since others may have used them. Their characters, deletions, marks
//     and other changes do not count. Their splits are merged back, and their inserted blocks are shown only with text.
//   - Unrecorded operations of older nodes are placed by the body. A marker that they delete joins its text to the segment
//     before it. So does text that they type into a deleted segment after they have seen the deletion. Their cells take the
//     next column that their author knew.
//
// A derived id is the SHA-256 of two ids and the byte 255: a container and its piece's first leaf, a row and a column for a
// placeholder, and that placeholder and the column for its paragraph.
package document

import (
	"crypto/sha256"
	"strings"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The types, properties and relations of the format.
const (
	DocumentType = "Document"
	SectionType  = "Section" // a heading
	BlockType    = "Block"   // any other node

	Title = "title" // a register of a Document or a Section
	Body  = "body"  // the text of a Document
	// LongMarks is a set of a Document: the values that are too long for a mark, which has their hash instead. It also has
	// the Changes, since schema 4 lets a Document have no other property that only grows.
	LongMarks = "long_marks"
	NodeProp  = "node"     // a register of a Section or a Block: {type, attrs}
	BlockOf   = "block_of" // leads from a Section or a Block to its container, or to the Document
)

const (
	// firstMarker is the marker of the vertex that an operation's first mutation creates. The 256 markers are private-use
	// characters of plane 15.
	firstMarker = 0xF0000
	// markerPrefix begins the UTF-8 of every marker.
	markerPrefix = "\xf3\xb0"
	// Terminator is the character that ends a leaf, and is deleted at once.
	Terminator = " "
	// MaxTitle is the most bytes of a title.
	MaxTitle = 200
)

// Marker returns the marker of a leaf. It has its meaning only in the operation that creates the leaf.
func Marker(leaf op.Element) string { return string(rune(firstMarker + int(leaf.Index()))) }

// IsMarker reports whether a character is reserved for markers.
func IsMarker(r rune) bool { return firstMarker <= r && r < firstMarker+op.MaxMutations }

// Plain replaces the characters that are reserved for markers, and invalid UTF-8, with U+FFFD.
func Plain(text string) string {
	if !strings.Contains(text, markerPrefix) && utf8.ValidString(text) {
		return text
	}
	return strings.Map(func(r rune) rune {
		if IsMarker(r) {
			return '\uFFFD'
		}
		return r
	}, text)
}

// AsTitle returns the first MaxTitle bytes of a text, in whole characters.
func AsTitle(text string) string { return strings.ToValidUTF8(text[:min(len(text), MaxTitle)], "") }

// CreateBlock adds the mutations that create a block's vertex: the vertex, its node and its relation, which readers expect
// in this order, and the title of a heading.
func CreateBlock(d *op.Draft, nodeType string, attrs Attrs, parent op.Element, title string) op.Element {
	vertexType := BlockType
	if nodeType == Heading {
		vertexType = SectionType
	}
	e := d.Add(op.Mutation{Code: op.CreateNode, Type: vertexType})
	d.Add(op.Mutation{Code: op.Register, Element: e, Prop: NodeProp, Value: EncodeNode(nodeType, attrs)})
	d.Add(op.Mutation{Code: op.CreateRelation, Type: BlockOf, From: e, To: parent})
	if nodeType == Heading {
		d.Add(op.Mutation{Code: op.Register, Element: e, Prop: Title, Value: codec.Encode(AsTitle(title))})
	}
	return e
}

// EncodeNode returns the stored form of a block's type and attributes.
func EncodeNode(nodeType string, attrs Attrs) []byte {
	node := map[string]any{"type": nodeType}
	stored := withoutDefaults(nodeType, attrs)
	if len(stored) > 0 {
		node["attrs"] = stored
	}
	return codec.Encode(node)
}

// decodeNode reads what EncodeNode wrote. The type is "" if the value is malformed.
func decodeNode(value []byte) (nodeType string, attrs Attrs) {
	var node map[string]cbor.RawMessage
	if cbor.Unmarshal(value, &node) != nil || cbor.Unmarshal(node["type"], &nodeType) != nil {
		return "", nil
	}
	return nodeType, decodeAttrs(nodeType, node["attrs"])
}

// MarkValue returns the value that stores a mark's attributes. If they are too long for it, it adds them to the document's
// LongMarks and returns their hash.
func MarkValue(d *op.Draft, document op.Element, m Mark) cbor.RawMessage {
	value := codec.Encode(withoutDefaults(m.Type, m.Attrs))
	if len(value) <= op.MaxMark {
		return value
	}
	d.Add(op.Mutation{Code: op.SetAdd, Element: document, Prop: LongMarks, Value: value})
	return hashValue(value)
}

func hashValue(value []byte) cbor.RawMessage {
	sum := sha256.Sum256(value)
	return codec.Encode(sum[:])
}
