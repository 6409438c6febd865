package document

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// ChangesSchema is the schema that introduced Changes.
const ChangesSchema = 5

// Action is the kind of a Change.
type Action uint8

// The actions, with the fields of a Change that each uses. The document's id stands for "none".
const (
	// Create adds the operation's markers. Inserted blocks go after the leaf, table or row To, or Before it. For a split,
	// To is the segment that it splits, and Before says that it is at the end of the text. Seen is the marker that followed
	// To. Concurrent creations with the same Data, unless that is empty, are one.
	Create Action = iota + 1
	// Move puts the first of Blocks after the leaf, table or row To, or Before it. The last of Blocks is a leaf, table or row
	// in the first one, or that itself. Seen is as for Create.
	Move
	// Nest makes To the parent of Blocks, whose parents were those in Seen. Their reading order stays.
	Nest
	// Retype gives Blocks the type and attributes in Data.
	Retype
	// Merge appends a leaf to the segment To. Blocks are the leaf and its first segment. Seen is as for Create.
	Merge
	// Delete removes the segments, tables, rows and cells in Blocks. Seen has the markers that followed the segments.
	Delete
	// Align puts new cells in Blocks under the columns in Seen. A column has the id of the cell that began it.
	Align
	// AddCell puts new cells under the column after To, or Before it, if their rows have none there, or else under a new one.
	AddCell
	// AddColumn puts new cells under a new column after To, or Before it.
	AddColumn
	// DeleteColumn removes the column To.
	DeleteColumn
	// Keep shows the leaves in Blocks even if they lose their text.
	Keep
	// Undo takes back the operations in Blocks, and Redo makes them count again.
	Undo
	Redo
	// Accept says that the operation accepts a suggestion only if no rival is accepted before.
	Accept
)

// Change records what an operation means for the structure of a document.
type Change struct {
	Action Action
	Blocks []op.Element
	To     op.Element
	Seen   []op.Element
	Before bool
	Data   []byte
}

// storedChange is the encoding of a Change. An element of the change's own operation is stored as its index alone.
type storedChange struct {
	_      struct{} `cbor:",toarray"`
	Action Action
	Blocks [][]byte
	To     []byte
	Seen   [][]byte
	Before bool
	Data   []byte
}

// maxListed is the most ids in each list of one stored change, which then fits in a value.
const maxListed = 50

// Record adds a change to a draft, in several parts if its lists are long.
func Record(d *op.Draft, document op.Element, c Change) {
	for from := 0; from == 0 || from < max(len(c.Blocks), len(c.Seen)); from += maxListed {
		stored := storedChange{Action: c.Action, To: encodeElement(c.To), Before: c.Before, Data: c.Data}
		stored.Blocks = encodeElements(c.Blocks, from)
		stored.Seen = encodeElements(c.Seen, from)
		d.Add(op.Mutation{Code: op.SetAdd, Element: document, Prop: LongMarks, Value: codec.EncodeNilAsEmpty(stored)})
	}
}

func encodeElement(e op.Element) []byte {
	if e.Op().IsZero() {
		return []byte{e.Index()}
	}
	return e[:]
}

func encodeElements(all []op.Element, from int) (encoded [][]byte) {
	for _, e := range all[min(from, len(all)):min(from+maxListed, len(all))] {
		encoded = append(encoded, encodeElement(e))
	}
	return encoded
}

// ChangesOf returns the changes that an operation makes to a document, without malformed ones.
func ChangesOf(o *op.Operation, document op.Element) (changes []Change) {
	for i := range o.Mutations {
		m := &o.Mutations[i]
		var stored storedChange
		if m.Code != op.SetAdd || m.Element != document || m.Prop != LongMarks || !isChange(m.Value) ||
			cbor.Unmarshal(m.Value, &stored) != nil {
			continue
		}
		decode := func(b []byte) (e op.Element) {
			if len(b) == 1 {
				return op.ElementOf(o.ID, b[0])
			}
			copy(e[:], b)
			return e
		}
		c := Change{Action: stored.Action, To: decode(stored.To), Before: stored.Before, Data: stored.Data}
		for _, b := range stored.Blocks {
			c.Blocks = append(c.Blocks, decode(b))
		}
		for _, b := range stored.Seen {
			c.Seen = append(c.Seen, decode(b))
		}
		changes = append(changes, c)
	}
	return changes
}

// isChange tells a stored change, which is an array of six, from the attributes of a mark.
func isChange(value []byte) bool { return len(value) > 0 && value[0] == 0x86 }

// HasAction reports whether some changes include an action.
func HasAction(changes []Change, a Action) bool {
	return slices.ContainsFunc(changes, func(c Change) bool { return c.Action == a })
}
