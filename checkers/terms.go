package checkers

import (
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// Limits of passes.
const (
	maxDelegates = 16
	maxClauses   = 16 // and of names in each list of one
	maxLineage   = 32
)

// terms narrow a role.
type terms struct {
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

func (t *terms) narrow() bool { return t.Until > 0 || t.Epoch > 0 || len(t.Policy) > 0 }

func (t *terms) equal(o *terms) bool {
	return t.Until == o.Until && t.Epoch == o.Epoch && slices.EqualFunc(t.Policy, o.Policy, func(a, b permit) bool {
		return slices.Equal(a.Kinds, b.Kinds) && slices.Equal(a.Types, b.Types) && slices.Equal(a.Fields, b.Fields) && a.root() == b.root()
	})
}

func (c *permit) root() (e element) {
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
		return !ok || !sized(s.cbor, parts[3], len(element{})) || slices.ContainsFunc(parts[:3], func(x cbor.RawMessage) bool {
			names, ok := list(x, 0, maxClauses)
			return !ok || slices.ContainsFunc(names, func(name cbor.RawMessage) bool { return !s.argument('t', name) })
		})
	})
}

// touch is a mutation as a policy sees it.
type touch struct {
	kind  string      // of the element; empty where the operation's past does not tell
	typed bool        // it does
	field *string     // nil where it makes, deletes or moves
	lines [][]element // of each element concerned: itself and its ancestors
}

// touches lists what an operation with all its causes does: nothing where it is sealed, and what no clause covers where it is idle.
func (b *book) touches(o *operation) (all []touch) {
	if o.box != nil {
		return nil
	}
	if o.toSpec().Reading.Idle() {
		return []touch{{lines: [][]element{nil}}}
	}
	past := closure(slices.DeleteFunc(slices.Clone(o.causes), func(c *operation) bool { return c.space != o.space })...)
	maker := func(e element) *operation {
		if x := b.ops[key(e[:32])]; x == o || x != nil && x.space == o.space && x.index >= 0 && x.box == nil && past.has(x.index) {
			return x
		}
		return nil
	}
	for _, m := range b.mutations(o) {
		var t touch
		concerned := b.ends(o, m)
		if m.code > deleteElement && m.code != moveRelation {
			t.field = new(string)
			_ = b.cbor.Unmarshal(m.parts[2], t.field) // it is not idle
		}
		if made, ok := b.making(maker(concerned[0]), concerned[0]); ok {
			t.typed = b.cbor.Unmarshal(made.parts[1], &t.kind) == nil
		}
		for _, e := range concerned {
			line := []element{e}
			for up := b.parent(maker(e), e); up != (element{}) && len(line) <= maxLineage; up = b.parent(maker(up), up) {
				line = append(line, up)
			}
			t.lines = append(t.lines, line)
		}
		all = append(all, t)
	}
	return all
}

// ends are the elements that a mutation concerns: what it makes or changes, then the target of a new relation, or the ends of a moved one.
func (b *book) ends(o *operation, m mutation) []element {
	switch m.code {
	case createNode:
		return []element{elementOf(o, m.index)}
	case createRelation:
		return []element{elementOf(o, m.index), b.named(o, m.parts[3])}
	case moveRelation:
		return []element{b.named(o, m.parts[1]), b.named(o, m.parts[2]), b.named(o, m.parts[3])}
	}
	return []element{b.named(o, m.parts[1])}
}

// named is the element that an operation names in full, or by the number of its own mutation.
func (b *book) named(o *operation, raw cbor.RawMessage) element {
	if own := 0; raw[0]>>5 == 0 && b.cbor.Unmarshal(raw, &own) == nil {
		return elementOf(o, own)
	}
	return elementIn(raw)
}

// making finds the mutation by which an operation, if there is one, made an element.
func (b *book) making(by *operation, e element) (mutation, bool) {
	if by != nil {
		for _, m := range b.mutations(by) {
			if m.code <= createRelation && elementOf(by, m.index) == e {
				return m, true
			}
		}
	}
	return mutation{}, false
}

// parent is the source of a relation and, of a node, the first older element to which its maker related it; or zero.
func (b *book) parent(by *operation, e element) element {
	made, ok := b.making(by, e)
	if !ok {
		return element{}
	}
	if made.code == createRelation {
		return b.named(by, made.parts[2])
	}
	for _, m := range b.mutations(by) {
		for end := 2; end <= 3 && m.code == createRelation; end++ {
			if other := b.named(by, m.parts[5-end]); b.named(by, m.parts[end]) == e && (key(other[:32]) != by.id || other[32] < e[32]) {
				return other
			}
		}
	}
	return element{}
}

// permits tells whether an operation keeps to the terms' policy.
func (t *terms) permits(o *operation) bool {
	kind := o.kind
	if o.box != nil {
		kind = sealedKind
	}
	clauses := slices.DeleteFunc(slices.Clone(t.Policy), func(c permit) bool { return len(c.Kinds) > 0 && !slices.Contains(c.Kinds, kind) })
	bare := func(c permit) bool { return c.covers(touch{lines: [][]element{nil}}) } // it names kinds alone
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
		(root == element{} || !slices.ContainsFunc(t.lines, func(line []element) bool { return !slices.Contains(line, root) }))
}
