package op

import "github.com/fxamacker/cbor/v2"

// Code is the opcode of a mutation.
type Code uint8

const (
	CreateNode     Code = iota // Type
	CreateRelation             // Type, From, To
	Delete                     // Element
	Register                   // Element, Prop, Value: last writer wins
	SetAdd                     // Element, Prop, Value
	SetRemove                  // Element, Prop, Value, Dots: removes the listed additions
	CounterAdd                 // Element, Prop, Delta
	Text                       // Element, Prop, Edits
	Metadata                   // Element, Prop (the key), Value
	Move                       // Element (a relation), From, To

	// Schema 2 codes, which are valid only in a structure.edit and in the kinds of schema 4.
	Assign     // Element, Prop, Value, Dots: writes a multi-value register, superseding the listed writes
	MapPut     // Element, Prop, Key, Value, Dots: writes a map entry, superseding the listed writes
	MapRemove  // Element, Prop, Key, Dots: removes the listed writes
	TreeMove   // Element (the root), Prop, From, To, Value: moves From under To; Value orders or names it
	TreeRemove // Element, Prop, From: removes From and its subtree

	ListInsert // Element, Prop, Edits, Value: inserts an item between two list positions
	ListMove   // Element, Prop, Dots, Edits: moves one item to a new position
	ListSet    // Element, Prop, Dots, Value: sets one item's value
	ListRemove // Element, Prop, Dots: removes one item
	TextMark   // Element, Prop, Key, Value, Edits: marks the text between two bounds; null clears the mark

	numCodes // the number of codes

	Unknown Code = 255 // a code from a later version; the rest of the mutation is not decoded
)

func (c Code) String() string {
	if c >= numCodes {
		return "unknown"
	}
	return [...]string{"create node", "create relation", "delete", "register", "set add", "set remove", "counter add", "text", "metadata", "move",
		"assign", "map put", "map remove", "tree move", "tree remove", "list insert", "list move", "list set", "list remove", "text mark"}[c]
}

// Mutation is one state change. Each Code constant lists the fields that it uses. For the creating codes, Element is
// the new element.
type Mutation struct {
	Code       Code
	Index      uint8 // index in the operation
	Element    Element
	Prop, Type string
	Key        string // a map key or a mark's name
	From, To   Element
	Value      cbor.RawMessage
	Delta      int64
	Dots       []Dot      // ascending
	Edits      []TextEdit // for a list: one insertion, whose Offset is the mutation's index; for a mark: its bounds
}

// TextEdit inserts text between two characters, or deletes consecutive characters that one operation inserted.
type TextEdit struct {
	Insert      bool
	Left, Right Anchor // insertion: its origins; a Nil anchor is the start or the end
	At          Anchor // deletion: the first character
	N           uint32 // number of characters inserted or deleted
	Text        string // insertion: the text
	Offset      uint32 // insertion: the first character's offset, counted over all edits of the operation
}

// Anchor identifies a character by the operation that inserted it and its offset in that operation. In a draft, a zero
// Op means the draft itself. As a bound of a mark, Offset is doubled, plus one if the bound is after the character.
type Anchor struct {
	Op     ID
	Offset uint32
	Nil    bool
}
