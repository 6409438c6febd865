package model

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// PropertyRef identifies a property of an element, such as a text.
type PropertyRef struct {
	Element decode.ElementID
	Prop    string
}

// Codes of mutations.
const (
	CreateNode = iota
	CreateRelation
	DeleteElement
	SetRegister
	AddValue
	RemoveValue
	AddCount
	EditText
	SetMeta
	MoveRelation
	AssignValue
	PutEntry
	RemoveEntry
	MoveBranch
	RemoveBranch
	InsertItem
	MoveItem
	SetItem
	RemoveItem
	MarkText
)

// PropertyChange is a mutation of a property.
type PropertyChange struct {
	PropertyRef
	Index int // in its operation
	Code  uint64
	Rest  []cbor.RawMessage // the parts after the property
}

// mutation is one decoded mutation of an operation.
type mutation struct {
	Index int // in its operation
	Code  uint64
	Parts []cbor.RawMessage // the code and at least one more
}

// Mutations returns the mutations of an operation that can be decoded.
func (b *History) Mutations(o *Operation) (all []mutation) {
	var body struct {
		Mutations [][]cbor.RawMessage `cbor:"1,keyasint"`
	}
	if b.CBOR.Unmarshal(o.RawBody, &body) != nil {
		return nil
	}
	for i, parts := range body.Mutations {
		if m := (mutation{Index: i, Parts: parts}); len(parts) > 1 && b.CBOR.Unmarshal(parts[0], &m.Code) == nil {
			all = append(all, m)
		}
	}
	return all
}

// PropertyChanges returns an operation's mutations of properties that can be decoded.
func (b *History) PropertyChanges(o *Operation) []PropertyChange {
	kept := Decoded[[]PropertyChange](o)
	if *kept == nil {
		*kept = b.decodePropertyChanges(o)
	}
	return slices.Clone(*kept)
}

func (b *History) decodePropertyChanges(o *Operation) (all []PropertyChange) {
	for _, x := range b.Mutations(o) {
		c, m := PropertyChange{Index: x.Index, Code: x.Code}, x.Parts
		var made uint64 // the index of the operation's own mutation that creates the element
		var id []byte
		if len(m) < 3 || b.CBOR.Unmarshal(m[2], &c.Prop) != nil {
			continue
		}
		switch {
		case b.CBOR.Unmarshal(m[1], &made) == nil && made < MaxMutations:
			c.Element = ElementOf(o, int(made))
		case b.CBOR.Unmarshal(m[1], &id) == nil && len(id) == len(c.Element):
			c.Element = decode.ElementID(id)
		}
		c.Rest = m[3:]
		all = append(all, c)
	}
	return all
}

// ElementOf returns the id of what an operation's mutation creates: an element, or an addition to a set.
func ElementOf(o *Operation, mutation int) (e decode.ElementID) {
	copy(e[:], o.ID[:])
	e[len(o.ID)] = byte(mutation)
	return e
}

// RemovalTarget is the unit that an observed remove deletes: a value of a set, the content of a multi-value register,
// or a key of a map.
type RemovalTarget struct {
	PropertyRef
	code uint64 // of the mutation that adds it
	what string // the value's encoding, or the key's
}

// RemovalTarget returns what a mutation adds to or removes from, and the additions (dots) that it removes.
func (x *PropertyChange) RemovalTarget() (m RemovalTarget, adds, removes bool, dots cbor.RawMessage) {
	m = RemovalTarget{PropertyRef: x.PropertyRef, code: x.Code}
	switch n := len(x.Rest); {
	case x.Code == AddValue && n == 1:
		m.what = string(x.Rest[0])
		return m, true, false, nil
	case x.Code == RemoveValue && n == 2:
		m.code, m.what = AddValue, string(x.Rest[0])
		return m, false, true, x.Rest[1]
	case x.Code == AssignValue && n == 2:
		return m, true, true, x.Rest[1]
	case x.Code == PutEntry && n == 3:
		m.what = string(x.Rest[0])
		return m, true, true, x.Rest[2]
	case x.Code == RemoveEntry && n == 2:
		m.code, m.what = PutEntry, string(x.Rest[0])
		return m, false, true, x.Rest[1]
	}
	return m, false, false, nil
}
