package lens

import (
	"errors"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// Lens is the way in which one schema and all later ones read and write one register of one type of element. Replicas
// must agree on it, so a released lens cannot change.
type Lens struct {
	Type, Prop string
	Schema     uint64 // the first schema that uses it; the lens of a later schema for the same property replaces it

	// Get returns the value to show, as core-deterministic CBOR. It must accept any stored values, because a Byzantine
	// author writes what it likes.
	Get func(History) cbor.RawMessage
	// Put returns the stored form of a value, or an error that denies the write. Leave it nil if both forms are the same.
	// Get must then return a sole write unchanged, which lets the graph skip the lens for elements that never change.
	Put func(cbor.RawMessage) (cbor.RawMessage, error)
}

// String identifies the lens, as in "Message.text@4".
func (l *Lens) String() string { return fmt.Sprintf("%s.%s@%d", l.Type, l.Prop, l.Schema) }

// Set is a list of lenses, which must not be modified. There are few, so it is searched linearly.
type Set []*Lens

// With returns the set with one more lens. It fails if the lens is incomplete or the set already has its like.
func (s Set) With(l *Lens) (Set, error) {
	switch {
	case l.Type == "" || l.Prop == "" || l.Schema == 0 || l.Get == nil:
		return nil, errors.New("needs Type, Prop, Schema and Get")
	case slices.ContainsFunc(s, func(x *Lens) bool { return x.sameProperty(l) && x.Schema == l.Schema }):
		return nil, errors.New("is declared twice")
	}
	return append(slices.Clip(s), l), nil
}

func (l *Lens) sameProperty(o *Lens) bool { return l.Type == o.Type && l.Prop == o.Prop }

// In returns the lenses that a schema uses: for each property, the latest one that it knows.
func (s Set) In(schema uint64) (used Set) {
	for _, l := range s {
		replaces := func(x *Lens) bool { return x.sameProperty(l) && l.Schema < x.Schema && x.Schema <= schema }
		if l.Schema <= schema && !slices.ContainsFunc(s, replaces) {
			used = append(used, l)
		}
	}
	return used
}

// Find returns the lens for a property of a type, or nil. The set must be the result of In.
func (s Set) Find(elementType, prop string) *Lens {
	for _, l := range s {
		if l.Prop == prop && l.Type == elementType {
			return l
		}
	}
	return nil
}

// Covers reports whether a property of this name has a lens for any type.
func (s Set) Covers(prop string) bool {
	return slices.ContainsFunc(s, func(l *Lens) bool { return l.Prop == prop })
}

// Converts is like Covers, but only for lenses that may change a sole write.
func (s Set) Converts(prop string) bool {
	return slices.ContainsFunc(s, func(l *Lens) bool { return l.Put != nil && l.Prop == prop })
}
