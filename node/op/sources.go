package op

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// Source stands for an element from which an agent has derived a hint or a message, or for an edit that it has seen. It is the
// first 7 bytes of the operation's id and the element's index, so that thousands fit in one operation. A collision can only
// take away what was derived.
type Source uint64

const sourceBytes = 8

// MaxSources is how many sources fit in an operation beside its largest value.
const MaxSources = 6000

// SourceOf returns the Source of an element.
func SourceOf(e Element) Source {
	return Source(binary.BigEndian.Uint64(e[:]))&^0xff | Source(e.Index())
}

// SourceOfEdit returns the Source of an operation that Revises something.
func SourceOfEdit(edit ID) Source { return SourceOf(ElementOf(edit, 0)) }

// Revises returns the elements whose text a mutation of a kind of operation takes back without a Delete: a message that it edits,
// or the blocks that it removes from a document.
func (m *Mutation) Revises(kind string) (elements []Element) {
	if kind == EditMessage && m.Code == Register {
		return []Element{m.Element}
	}
	const removal = "\x86\x06" // begins a recorded change with the action delete; see node/internal/apps/document
	if m.Code != SetAdd || m.Prop != "long_marks" || !bytes.HasPrefix(m.Value, []byte(removal)) {
		return nil
	}
	var blocks [][]byte
	_, err := cbor.UnmarshalFirst(m.Value[len(removal):], &blocks)
	for _, id := range blocks {
		if err == nil && len(id) == len(Element{}) {
			elements = append(elements, Element(id))
		}
	}
	return elements
}

// CitesSources reports whether the arguments of a kind of operation are its sources, from CharterV3 on.
func CitesSources(kind string) bool { return kind == "post_hint" || kind == SendMessage }

// SourcesArgs returns the arguments of an operation with some sources.
func SourcesArgs(sources []Source) []byte {
	var packed []byte
	for _, s := range slices.Sorted(slices.Values(sources)) {
		packed = binary.BigEndian.AppendUint64(packed, uint64(s))
	}
	return appendBytes([]byte{majorMap<<5 | 1, 0}, packed)
}

// SourcesOf returns the distinct sources of the vertex that an operation creates first, ascending. Malformed arguments name none.
func SourcesOf(o *Operation) (sources []Source) {
	if len(o.Args) == 0 || !CitesSources(o.Kind) || len(o.Mutations) == 0 || o.Mutations[0].Code != CreateNode {
		return nil
	}
	var packed []byte
	if !readArgs(o.Args, 1, func(_ uint64, r *reader) { packed = r.bytes() }) || len(packed)%sourceBytes != 0 {
		return nil
	}
	for b := range slices.Chunk(packed, sourceBytes) {
		sources = append(sources, Source(binary.BigEndian.Uint64(b)))
	}
	slices.Sort(sources)
	return slices.Compact(sources)
}
