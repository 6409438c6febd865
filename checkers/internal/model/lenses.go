package model

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Lens says what one register of one type of element shows from some schema on, given its effective writes. Older schemas
// show the last writer's value.
type Lens struct {
	Type, Prop string
	Schema     uint8
	Show       func(*Register) cbor.RawMessage
}

// Register is the effective writes to a register that has a lens in some schema.
type Register struct {
	PropertyRef
	Initial  cbor.RawMessage // written by the element's creation; nil if it wrote none
	Edits    []*Edit         // the other writes that win against the creation's, one for each operation, the last writer first
	Old, New cbor.RawMessage // the value without any lens, and in the reference state
}

// Edit is a write to a register after the creation of its element.
type Edit struct {
	Op    *Operation
	Value cbor.RawMessage
	past  container.Bitset // nil until needed
}

// Follows reports whether another edit is in the causal past of this one.
func (e *Edit) Follows(other *Edit) bool {
	if e.Op.Header.Clock <= other.Op.Header.Clock {
		return false
	}
	if e.past == nil {
		e.past = e.Op.Space.PastOf(e.Op)
	}
	return e.past.Has(other.Op.Index)
}

// Heads returns the edits that none of the others follows, in the same order.
func Heads(edits []*Edit) []*Edit {
	return slices.DeleteFunc(slices.Clone(edits), func(e *Edit) bool {
		return slices.ContainsFunc(edits, func(other *Edit) bool { return other.Follows(e) })
	})
}

// applyLenses fills in s.Edited and s.Merged, and replaces the versions that the lenses of s show differently. effective lists
// the operations that took effect on elements with a lens.
func (k *OpSet) applyLenses(s *ReferenceState, versions []*ElementVersion, effective []*Operation) error {
	s.Edited, s.Merged = nil, nil
	slices.SortFunc(effective, s.Times.CompareWriters)
	lenses := k.Space.vocabulary.Lenses
	for i, l := range lenses {
		replaced := slices.ContainsFunc(lenses[i+1:], func(x Lens) bool { return x.Type == l.Type && x.Prop == l.Prop && x.Schema <= s.schema })
		first := !slices.ContainsFunc(lenses[:i], func(x Lens) bool { return x.Type == l.Type && x.Prop == l.Prop })
		if replaced || l.Schema > s.schema && !first {
			continue
		}
		for _, r := range k.registersOf(l, effective) {
			if r.New = r.Old; l.Schema <= s.schema {
				r.New = l.Show(r)
			}
			if len(r.Edits) > 0 {
				s.Edited = append(s.Edited, r)
			}
			if !bytes.Equal(r.Old, r.New) {
				s.Merged = append(s.Merged, r)
			}
		}
	}
	for _, r := range s.Merged {
		number, _ := k.Space.ElementNumber(r.Element)
		merged, err := withNewValue(versions[number], r)
		if err != nil {
			return err
		}
		versions[number] = merged
	}
	return nil
}

// registersOf returns the written registers that a lens covers, of the live elements that some operations create. The
// operations are in ascending order of CompareWriters.
func (k *OpSet) registersOf(l Lens, ops []*Operation) (all []*Register) {
	byElement := map[decode.ElementID]*Register{}
	for _, o := range ops {
		for _, x := range o.Changes() {
			if x.Code <= CreateRelation && x.Name == l.Type {
				byElement[x.Element] = &Register{PropertyRef: PropertyRef{x.Element, l.Prop}}
				all = append(all, byElement[x.Element])
			}
		}
	}
	for _, o := range ops {
		for _, x := range k.CopyOf(o).Changes() {
			r := byElement[x.Element]
			if r != nil && x.Code == SetRegister && x.Name == l.Prop {
				r.add(o, x.Value)
			}
		}
	}
	deletions := StandingDeletions(ops)
	return slices.DeleteFunc(all, func(r *Register) bool { return deletions[r.Element] != nil || r.Old == nil })
}

// add adds a write that wins against all so far.
func (r *Register) add(o *Operation, value cbor.RawMessage) {
	switch r.Old = value; {
	case decode.Key(r.Element[:32]) == o.ID:
		r.Initial, r.Edits = value, nil
	case len(r.Edits) > 0 && r.Edits[0].Op == o:
		r.Edits[0].Value = value
	default:
		r.Edits = slices.Insert(r.Edits, 0, &Edit{Op: o, Value: value})
	}
}

// StateElement is an element as the canonical state encodes it.
type StateElement struct {
	_        struct{} `cbor:",toarray"`
	ID       []byte
	Type     string
	From, To []byte
	Deleted  bool
	Props    map[string]map[string]cbor.RawMessage // by name, then by value type
	Meta     map[string]cbor.RawMessage
}

// DecodeElements returns the elements of a canonical state that have one of the given ids, and the encodings of all.
func DecodeElements(state []byte, wanted map[decode.ElementID]bool) (map[decode.ElementID]*StateElement, []cbor.RawMessage, error) {
	mode := decode.NewDecMode(64, maxStateElements)
	var encoded []cbor.RawMessage
	if err := mode.Unmarshal(state, &encoded); err != nil {
		return nil, nil, err
	}
	elements := map[decode.ElementID]*StateElement{}
	for _, raw := range encoded {
		if id := idOfEncoded(raw); wanted[id] {
			elements[id] = new(StateElement)
			if err := mode.Unmarshal(raw, elements[id]); err != nil {
				return nil, nil, fmt.Errorf("element %.6x: %w", id, err)
			}
		}
	}
	return elements, encoded, nil
}

const maxStateElements = 1<<31 - 1

// idOfEncoded returns the id of an encoded element. It follows the heads of the array and of the byte string.
func idOfEncoded(element cbor.RawMessage) (id decode.ElementID) {
	copy(id[:], element[min(3, len(element)):])
	return id
}

// withNewValue returns a version of an element with the New value of one of its registers.
func withNewValue(v *ElementVersion, r *Register) (*ElementVersion, error) {
	var e StateElement
	if v == nil || decode.NewDecMode(64, maxStateElements).Unmarshal(v.Encoded, &e) != nil || !bytes.Equal(e.Props[r.Prop]["register"], r.Old) {
		return nil, fmt.Errorf("the lenses and the specs disagree on the last write to %q of element %.6x", r.Prop, r.Element)
	}
	e.Props[r.Prop]["register"] = r.New
	return &ElementVersion{Number: v.Number, Encoded: decode.Encode(&e)}, nil
}
