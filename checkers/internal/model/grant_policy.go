package model

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Limits of passes.
const (
	MaxDelegates = 16
	maxClauses   = 16 // and of names in each list of one
	maxLineage   = 32
)

// GrantTerms narrow a role.
type GrantTerms struct {
	_            struct{} `cbor:",toarray"`
	Until, Epoch uint64
	Policy       []permit
}

// permit is a clause of a policy; empty lists and a zero root are anything.
type permit struct {
	_                    struct{} `cbor:",toarray"`
	Kinds, Types, Fields []string
	Under                []byte
}

func (t *GrantTerms) Narrow() bool { return t.Until > 0 || t.Epoch > 0 || len(t.Policy) > 0 }

func (t *GrantTerms) Equal(o *GrantTerms) bool {
	return t.Until == o.Until && t.Epoch == o.Epoch && slices.EqualFunc(t.Policy, o.Policy, func(a, b permit) bool {
		return slices.Equal(a.Kinds, b.Kinds) && slices.Equal(a.Types, b.Types) && slices.Equal(a.Fields, b.Fields) && a.root() == b.root()
	})
}

func (c *permit) root() (e decode.ElementID) {
	copy(e[:], c.Under)
	return e
}

// terms tells whether they are well formed. The library takes null for anything, and the rules for nothing.
func (s *shapes) terms(raw cbor.RawMessage) bool {
	list := func(raw cbor.RawMessage, least, most int) (all []cbor.RawMessage, ok bool) {
		ok = raw[0]>>5 == 4 && s.cbor.Unmarshal(raw, &all) == nil
		return all, ok && len(all) >= least && len(all) <= most
	}
	parts, ok := list(raw, 3, 3)
	if !ok || !s.argument('i', parts[0]) || !s.argument('i', parts[1]) {
		return false
	}
	clauses, ok := list(parts[2], 0, maxClauses)
	return ok && !slices.ContainsFunc(clauses, func(c cbor.RawMessage) bool {
		parts, ok := list(c, 4, 4)
		return !ok || !sized(s.cbor, parts[3], len(decode.ElementID{})) || slices.ContainsFunc(parts[:3], func(x cbor.RawMessage) bool {
			names, ok := list(x, 0, maxClauses)
			return !ok || slices.ContainsFunc(names, func(name cbor.RawMessage) bool { return !s.argument('t', name) })
		})
	})
}

// touch is a mutation as a policy sees it.
type touch struct {
	kind  string               // of the element; empty where the operation's past does not tell
	typed bool                 // it does
	field *string              // nil where it makes, deletes or moves
	lines [][]decode.ElementID // of each element concerned: itself and its ancestors
}

// touches lists what an operation with all its causes does: nothing where it is sealed, and what no clause covers where it is idle.
func (b *History) touches(o *Operation) (all []touch) {
	if o.Sealed != nil {
		return nil
	}
	if o.ToSpec().Reading.Idle() {
		return []touch{{lines: [][]decode.ElementID{nil}}}
	}
	past := CausalClosure(slices.DeleteFunc(slices.Clone(o.Parents), func(c *Operation) bool { return c.Space != o.Space })...)
	maker := func(e decode.ElementID) *Operation {
		if x := b.Ops[decode.Key(e[:32])]; x == o || x != nil && x.Space == o.Space && x.Index >= 0 && x.Sealed == nil && past.Has(x.Index) {
			return x
		}
		return nil
	}
	for _, m := range b.Mutations(o) {
		var t touch
		concerned := b.ends(o, m)
		if m.Code > DeleteElement && m.Code != MoveRelation {
			t.field = new(string)
			_ = b.CBOR.Unmarshal(m.Parts[2], t.field) // it is not idle
		}
		if made, ok := b.making(maker(concerned[0]), concerned[0]); ok {
			t.typed = b.CBOR.Unmarshal(made.Parts[1], &t.kind) == nil
		}
		for _, e := range concerned {
			line := []decode.ElementID{e}
			for up := b.parent(maker(e), e); up != (decode.ElementID{}) && len(line) <= maxLineage; up = b.parent(maker(up), up) {
				line = append(line, up)
			}
			t.lines = append(t.lines, line)
		}
		all = append(all, t)
	}
	return all
}

// ends are the elements that a mutation concerns: what it makes or changes, then the target of a new relation, or the ends of a moved one.
func (b *History) ends(o *Operation, m mutation) []decode.ElementID {
	switch m.Code {
	case CreateNode:
		return []decode.ElementID{ElementOf(o, m.Index)}
	case CreateRelation:
		return []decode.ElementID{ElementOf(o, m.Index), b.named(o, m.Parts[3])}
	case MoveRelation:
		return []decode.ElementID{b.named(o, m.Parts[1]), b.named(o, m.Parts[2]), b.named(o, m.Parts[3])}
	}
	return []decode.ElementID{b.named(o, m.Parts[1])}
}

// named is the element that an operation names in full, or by the number of its own mutation.
func (b *History) named(o *Operation, raw cbor.RawMessage) decode.ElementID {
	if own := 0; raw[0]>>5 == 0 && b.CBOR.Unmarshal(raw, &own) == nil {
		return ElementOf(o, own)
	}
	return decode.ReferencedElement(raw)
}

// making finds the mutation by which an operation, if there is one, made an element.
func (b *History) making(by *Operation, e decode.ElementID) (mutation, bool) {
	if by != nil {
		for _, m := range b.Mutations(by) {
			if m.Code <= CreateRelation && ElementOf(by, m.Index) == e {
				return m, true
			}
		}
	}
	return mutation{}, false
}

// parent is the source of a relation and, of a node, the first older element to which its maker related it; or zero.
func (b *History) parent(by *Operation, e decode.ElementID) decode.ElementID {
	made, ok := b.making(by, e)
	if !ok {
		return decode.ElementID{}
	}
	if made.Code == CreateRelation {
		return b.named(by, made.Parts[2])
	}
	for _, m := range b.Mutations(by) {
		for end := 2; end <= 3 && m.Code == CreateRelation; end++ {
			if other := b.named(by, m.Parts[5-end]); b.named(by, m.Parts[end]) == e && (decode.Key(other[:32]) != by.ID || other[32] < e[32]) {
				return other
			}
		}
	}
	return decode.ElementID{}
}

// permits tells whether an operation keeps to the terms' policy.
func (t *GrantTerms) permits(o *Operation) bool {
	kind := o.Kind
	if o.Sealed != nil {
		kind = sealedKind
	}
	clauses := slices.DeleteFunc(slices.Clone(t.Policy), func(c permit) bool { return len(c.Kinds) > 0 && !slices.Contains(c.Kinds, kind) })
	bare := func(c permit) bool { return c.covers(touch{lines: [][]decode.ElementID{nil}}) } // it names kinds alone
	if len(t.Policy) == 0 || len(o.touches) == 0 {
		return len(t.Policy) == 0 || slices.ContainsFunc(clauses, bare)
	}
	return !slices.ContainsFunc(o.touches, func(x touch) bool {
		return !slices.ContainsFunc(clauses, func(c permit) bool { return !bare(c) && c.covers(x) })
	})
}

func (c *permit) covers(t touch) bool {
	root := c.root()
	return (len(c.Types) == 0 || t.typed && slices.Contains(c.Types, t.kind)) &&
		(len(c.Fields) == 0 || t.field != nil && slices.Contains(c.Fields, *t.field)) &&
		(root == decode.ElementID{} || !slices.ContainsFunc(t.lines, func(line []decode.ElementID) bool { return !slices.Contains(line, root) }))
}
