package document

import (
	"bytes"
	"encoding/binary"
	"reflect"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// derived is what views compute from a block of a LiveTree. Each part is computed when it is first needed.
type derived struct {
	revision uint64
	words    int
	counted  bool
	encoded  cbor.RawMessage
	allNames []byte // of a container
}

// Revision returns a number that differs, among the blocks with one id in a LiveTree, if their type, attributes or content do.
func (b *Block) Revision() uint64 { return b.derived.revision }

// isLeafLike reports whether a block and another, which may be nil, are leaves with the same type, attributes and content.
func (b *Block) isLeafLike(other *Block) bool {
	return other != nil && len(b.Children)+len(other.Children) == 0 && b.hasNode(other.Type, other.Attrs) &&
		slices.EqualFunc(b.spans, other.spans, span.equal) && bytes.Equal(b.names, other.names)
}

func (b *Block) hasNode(nodeType string, attrs Attrs) bool {
	return b.Type == nodeType && (b.Attrs == nil && attrs == nil || reflect.DeepEqual(b.Attrs, attrs))
}

// Words returns the number of words in a leaf.
func (b *Block) Words() int {
	if !b.derived.counted {
		for range strings.FieldsSeq(b.Text) {
			b.derived.words++
		}
		b.derived.counted = true
	}
	return b.derived.words
}

// EncodedContainer is the Node of a container, whose content is encoded.
type EncodedContainer struct {
	Type    string            `cbor:"type"`
	Attrs   *Attrs            `cbor:"attrs,omitempty"`
	Content []cbor.RawMessage `cbor:"content"`
}

// Container returns the Node of a block that has children. It encodes only those that have changed.
func (b *Block) Container() EncodedContainer {
	c := EncodedContainer{Type: b.Type, Content: make([]cbor.RawMessage, 0, len(b.Children)+1)}
	if len(b.Attrs) > 0 {
		c.Attrs = &b.Attrs
	}
	if needsFiller(b.Type, b.Children[0].Type) {
		c.Content = append(c.Content, codec.Encode(Node{Type: Paragraph}))
	}
	for _, child := range b.Children {
		c.Content = append(c.Content, child.encoded())
		if child.hasStrayText() {
			c.Content = append(c.Content, codec.EncodeNilAsEmpty(child.strayText()))
		}
	}
	return c
}

// encoded returns the CBOR of the block's Node.
func (b *Block) encoded() cbor.RawMessage {
	switch {
	case b.derived.encoded != nil:
	case len(b.Children) == 0:
		b.derived.encoded = codec.EncodeNilAsEmpty(b.Node())
	default:
		b.derived.encoded = codec.EncodeNilAsEmpty(b.Container())
	}
	return b.derived.encoded
}

// Characters returns CharactersOf a leaf, or of the leaves in a container. The result is not nil.
func (b *Block) Characters() []byte {
	if len(b.names) > 0 {
		return b.names
	}
	if b.derived.allNames == nil {
		b.derived.allNames = []byte{}
		for _, child := range b.Children {
			b.derived.allNames = append(b.derived.allNames, child.Characters()...)
		}
	}
	return b.derived.allNames
}

const opPrefixBytes = 8

// CharactersOf names the characters of a leaf, so that a client can tell equal letters apart. A run is 16 bytes: the
// start of the id of the inserting operation, the offset of its first character there, and its length, both big-endian.
func CharactersOf(body *crdt.Text, leaf *Block) []byte {
	var runs []byte
	var next op.Anchor
	var length uint32
	add := func(first op.Anchor, n uint32) {
		if first == next {
			runs = runs[:len(runs)-4]
		} else {
			runs = binary.BigEndian.AppendUint32(append(runs, first.Op[:opPrefixBytes]...), first.Offset)
			length = 0
		}
		next = op.Anchor{Op: first.Op, Offset: first.Offset + n}
		length += n
		runs = binary.BigEndian.AppendUint32(runs, length)
	}
	for _, r := range leaf.Runs {
		body.Origins(r.From, r.To, add)
	}
	return runs
}
