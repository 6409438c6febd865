// Package spec is the executable specification of the value types: a naive fold over a set of operations for each type,
// and the canonical state of a space built from those folds. It is the oracle for the implementation and is independent
// of it: it imports nothing from this module, decodes bodies with a generic CBOR library, keeps no state between calls,
// and must never be optimized.
package spec

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// Op is an admitted operation. Identity is its author's, which only the first operation of a chain carries in its
// header. Void means that it is invalidated, given the whole set of operations.
type Op struct {
	ID                      [32]byte
	Identity, Device        [32]byte
	Incarnation, Seq, Clock uint64
	Time                    int64 // orders its writes before Clock does, given the whole set; 0 before charter version 3
	Body                    []byte
	Reading                 *Reading // the cached result of Read, or nil
	Void                    bool
	Placeholders            []int // if it is void: its mutations whose elements stay visible, because effective operations use them
}

// State returns the canonical state of a space: core-deterministic CBOR (RFC 8949 §4.2.1) of an array with one entry
// per visible element, ascending by element id: [id, type, from, to, deleted, props, meta]. It depends only on the set
// of operations, not on their order or on duplicates. An operation with an unknown kind or an unknown mutation code
// contributes nothing.
func State(ops []Op, known func(kind string) bool) ([]byte, error) {
	entries, err := Entries(ops, known, func([33]byte) bool { return true })
	if err != nil {
		return nil, err
	}
	state := []cbor.RawMessage{}
	for _, id := range slices.SortedFunc(maps.Keys(entries), func(a, b [33]byte) int { return bytes.Compare(a[:], b[:]) }) {
		state = append(state, entries[id])
	}
	return encode(state)
}

// Entries returns the entries that State has for some elements, by id. An entry depends only on the operations that write
// to its element; see Reading.Written.
func Entries(ops []Op, known func(kind string) bool, wanted func(id [33]byte) bool) (map[[33]byte][]byte, error) {
	space := map[elementID]*element{}
	at := func(id elementID) *element {
		if space[id] == nil {
			space[id] = &element{id: id}
		}
		return space[id]
	}
	for _, o := range sortedUnique(ops) {
		mutations, err := o.read(known)
		if err != nil {
			return nil, fmt.Errorf("spec: operation %x: %w", o.ID[:4], err)
		}
		if slices.ContainsFunc(mutations, mutation.isUnknown) {
			continue
		}
		for i := range mutations {
			m := &mutations[i]
			if !wanted(m.ref) {
				continue
			}
			e, w := at(m.ref), write{o, m}
			if m.restores {
				e.restorations = append(e.restorations, w)
				continue
			}
			switch m.code {
			case createNode, createRelation:
				e.create = &w
			case deleteElement:
				e.deletes = append(e.deletes, w)
			case setMeta:
				if e.meta == nil {
					e.meta = map[string][]write{}
				}
				e.meta[m.prop] = append(e.meta[m.prop], w)
			case move:
				e.moves = append(e.moves, w)
			default:
				if e.props == nil {
					e.props = map[string]map[code][]write{}
				}
				if e.props[m.prop] == nil {
					e.props[m.prop] = map[code][]write{}
				}
				t := m.code.valueType()
				e.props[m.prop][t] = append(e.props[m.prop][t], w)
			}
		}
	}
	entries := map[[33]byte][]byte{}
	ids := slices.SortedFunc(maps.Keys(space), func(a, b elementID) int { return bytes.Compare(a[:], b[:]) })
	for _, id := range ids {
		e := space[id]
		if e.create == nil || e.create.op.Void && !e.isPlaceholder() {
			continue
		}
		entry, err := encode(e.value())
		if err != nil {
			return nil, err
		}
		entries[id] = entry
	}
	return entries, nil
}

// Text returns an element's text after a set of operations of known kinds.
func Text(ops []Op, element [33]byte, prop string) (string, error) {
	writes, err := writesTo(ops, element, prop, editText)
	if err != nil {
		return "", err
	}
	return foldCharacters(writes).text(), nil
}

// writesTo collects the writes of one value type to a property.
func writesTo(ops []Op, element [33]byte, prop string, of code) (writes []write, err error) {
	for _, o := range sortedUnique(ops) {
		mutations, err := o.read(func(string) bool { return true })
		if err != nil {
			return nil, fmt.Errorf("spec: operation %x: %w", o.ID[:4], err)
		}
		if slices.ContainsFunc(mutations, mutation.isUnknown) {
			continue
		}
		for i := range mutations {
			if m := &mutations[i]; m.code.valueType() == of && m.ref == elementID(element) && m.prop == prop {
				writes = append(writes, write{o, m})
			}
		}
	}
	return writes, nil
}

// element collects all writes to one vertex or relation.
type element struct {
	id             elementID
	create         *write
	deletes, moves []write
	restorations   []write
	props          map[string]map[code][]write
	meta           map[string][]write
}

func (e *element) value() any {
	var from, to any
	if c := e.create.mutation; c.code == createRelation {
		ends := cmp.Or(last(append([]write{*e.create}, e.moves...)), e.create).mutation // a placeholder has no effective write
		from, to = ends.from[:], ends.to[:]
	}
	deleted := e.isDeleted()
	props, meta := map[string]any{}, map[string]any{}
	types := Types()
	if !deleted {
		for _, prop := range slices.Sorted(maps.Keys(e.props)) {
			values := map[string]any{}
			for _, t := range types {
				if v, ok := t.Fold(e.props[prop][t.code]); ok {
					values[t.Name] = v
				}
			}
			if len(values) > 0 {
				props[prop] = values
			}
		}
		for _, key := range slices.Sorted(maps.Keys(e.meta)) {
			if v, ok := foldRegister(e.meta[key]); ok {
				meta[key] = v
			}
		}
	}
	return []any{e.id[:], e.create.mutation.kind, from, to, deleted, props, meta}
}

// Type specifies a value type. Name is its name in the canonical state. Fold returns the value that a set of writes to
// one property yields, and whether any of them is effective.
type Type struct {
	Name string
	Fold func([]write) (value any, present bool)
	code code
}

// Types lists the value types.
func Types() []Type {
	return []Type{
		{"register", foldRegister, setRegister},
		{"set", foldSet, addToSet},
		{"counter", foldCounter, addToCounter},
		{"text", foldText, editText},
		{"values", foldSet, assign},
		{"map", foldMap, putEntry},
		{"tree", foldTree, moveBranch},
		{"list", foldList, insertItem},
	}
}

// write is one mutation of one operation.
type write struct {
	op       *Op
	mutation *mutation
}

// effective returns the writes that are not invalidated.
func effective(writes []write) []write {
	return slices.DeleteFunc(slices.Clone(writes), func(w write) bool { return w.op.Void })
}

// last returns the greatest effective write by compareStamps, or nil.
func last(writes []write) *write {
	writes = effective(writes)
	if len(writes) == 0 {
		return nil
	}
	w := slices.MaxFunc(writes, compareStamps)
	return &w
}

// compareStamps orders writes by (time, clock, operation id, mutation index).
func compareStamps(a, b write) int {
	return cmp.Or(cmp.Compare(a.op.Time, b.op.Time), compareClocks(a, b))
}

// compareClocks orders writes by (clock, operation id, mutation index).
func compareClocks(a, b write) int {
	return cmp.Or(cmp.Compare(a.op.Clock, b.op.Clock), bytes.Compare(a.op.ID[:], b.op.ID[:]), cmp.Compare(a.mutation.index, b.mutation.index))
}

// sortedUnique sorts operations by (clock, id) and drops duplicates.
func sortedUnique(ops []Op) []*Op {
	all := make([]*Op, len(ops))
	for i := range ops {
		all[i] = &ops[i]
	}
	slices.SortFunc(all, func(a, b *Op) int { return cmp.Or(cmp.Compare(a.Clock, b.Clock), bytes.Compare(a.ID[:], b.ID[:])) })
	return slices.CompactFunc(all, func(a, b *Op) bool { return a.ID == b.ID })
}

var mode, _ = cbor.CoreDetEncOptions().EncMode() // its options are valid

func encode(v any) ([]byte, error) {
	return mode.Marshal(v)
}
