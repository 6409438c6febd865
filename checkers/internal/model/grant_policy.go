package model

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Limits of scoped grants.
const (
	MaxDelegates = 16
	maxClauses   = 16 // also of the names in each list of a clause
	maxAncestors = 32
)

// GrantTerms restrict a granted role by time, epoch or policy.
type GrantTerms struct {
	_            struct{} `cbor:",toarray"`
	Until, Epoch uint64
	Policy       []policyClause
}

// policyClause is one clause of a policy. An empty list or a zero root matches anything.
type policyClause struct {
	_                    struct{} `cbor:",toarray"`
	Kinds, Types, Fields []string
	Under                []byte
}

// Narrow reports whether the terms restrict anything.
func (t *GrantTerms) Narrow() bool { return t.Until > 0 || t.Epoch > 0 || len(t.Policy) > 0 }

// Equal reports whether two sets of terms are the same.
func (t *GrantTerms) Equal(o *GrantTerms) bool {
	return t.Until == o.Until && t.Epoch == o.Epoch && slices.EqualFunc(t.Policy, o.Policy, func(a, b policyClause) bool {
		return slices.Equal(a.Kinds, b.Kinds) && slices.Equal(a.Types, b.Types) &&
			slices.Equal(a.Fields, b.Fields) && a.root() == b.root()
	})
}

func (c *policyClause) root() (e decode.ElementID) {
	copy(e[:], c.Under)
	return e
}

// validTerms reports whether encoded terms are well-formed. The CBOR library accepts null for any type; the rules do
// not.
func (s *validator) validTerms(raw cbor.RawMessage) bool {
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
		if !ok || !isBytesOfSize(s.cbor, parts[3], len(decode.ElementID{})) {
			return true
		}
		return slices.ContainsFunc(parts[:3], func(x cbor.RawMessage) bool {
			names, ok := list(x, 0, maxClauses)
			return !ok || slices.ContainsFunc(names, func(name cbor.RawMessage) bool { return !s.argument('t', name) })
		})
	})
}

// mutationScope is what a policy sees of a mutation.
type mutationScope struct {
	kind     string               // the element's type, if the operation's causal past shows it
	typed    bool                 // kind is known
	field    *string              // nil for a creation, a deletion or a move
	ancestry [][]decode.ElementID // for each affected element: itself and its ancestors
}

// scopesOf lists the scopes of a resolved operation's mutations. A sealed operation has none, and one that changes
// nothing has one that no restricting clause covers.
func (b *History) scopesOf(o *Operation) []mutationScope {
	if o.Sealed != nil {
		return nil
	}
	return b.scopesSeen(o, func(x *Operation) bool { return x.Sealed == nil })
}

// scopesSeen is scopesOf for one who can read the operation, and the legible ones among the others.
func (b *History) scopesSeen(o *Operation, legible func(*Operation) bool) (all []mutationScope) {
	if o.ToSpec().Reading.Idle() {
		return []mutationScope{{ancestry: [][]decode.ElementID{nil}}}
	}
	past := o.Space.PastOf(o)
	creator := func(e decode.ElementID) *Operation {
		x := b.Ops[decode.Key(e[:32])]
		if x == o || x != nil && x.Space == o.Space && x.Index >= 0 && past.Has(x.Index) && legible(x) {
			return x
		}
		return nil
	}
	for _, m := range b.Mutations(o) {
		var t mutationScope
		affected := b.affectedElements(o, m)
		if m.Code > DeleteElement && m.Code != MoveRelation {
			t.field = new(string)
			_ = b.CBOR.Unmarshal(m.Parts[2], t.field) // cannot fail, as the specs could read the operation
		}
		if made, ok := b.findCreation(creator(affected[0]), affected[0]); ok {
			t.typed = b.CBOR.Unmarshal(made.Parts[1], &t.kind) == nil
		}
		for _, e := range affected {
			ancestors := []decode.ElementID{e}
			up := b.parent(creator(e), e)
			for up != (decode.ElementID{}) && len(ancestors) <= maxAncestors {
				ancestors = append(ancestors, up)
				up = b.parent(creator(up), up)
			}
			t.ancestry = append(t.ancestry, ancestors)
		}
		all = append(all, t)
	}
	return all
}

// affectedElements returns the element that a mutation creates or changes, followed by the target of a new relation or
// both ends of a moved one.
func (b *History) affectedElements(o *Operation, m mutation) []decode.ElementID {
	switch m.Code {
	case CreateNode:
		return []decode.ElementID{ElementOf(o, m.Index)}
	case CreateRelation:
		return []decode.ElementID{ElementOf(o, m.Index), b.referenced(o, m.Parts[3])}
	case MoveRelation:
		return []decode.ElementID{b.referenced(o, m.Parts[1]), b.referenced(o, m.Parts[2]), b.referenced(o, m.Parts[3])}
	}
	return []decode.ElementID{b.referenced(o, m.Parts[1])}
}

// referenced returns the element that an operation names by its id, or by the index of one of its own mutations.
func (b *History) referenced(o *Operation, raw cbor.RawMessage) decode.ElementID {
	if own := 0; raw[0]>>5 == 0 && b.CBOR.Unmarshal(raw, &own) == nil {
		return ElementOf(o, own)
	}
	return decode.ReferencedElement(raw)
}

// creatorMutations is Mutations for a legible operation that the ancestries of many others pass through.
func (b *History) creatorMutations(o *Operation) []mutation {
	if o.mutations == nil {
		o.mutations = b.Mutations(o)
	}
	return o.mutations
}

// findCreation returns the mutation with which an operation, which may be nil, created an element.
func (b *History) findCreation(by *Operation, e decode.ElementID) (mutation, bool) {
	if by != nil {
		for _, m := range b.creatorMutations(by) {
			if m.Code <= CreateRelation && ElementOf(by, m.Index) == e {
				return m, true
			}
		}
	}
	return mutation{}, false
}

// parent returns the source of a relation or, for a node, the first older element to which the operation that created
// it related it. It returns zero if there is none.
func (b *History) parent(by *Operation, e decode.ElementID) decode.ElementID {
	if by == nil {
		return decode.ElementID{}
	}
	kept := Decoded[elementParents](by)
	found, known := (*kept)[e]
	if known {
		return found
	}
	if *kept == nil {
		*kept = elementParents{}
	}
	found = b.findParent(by, e)
	(*kept)[e] = found
	return found
}

// elementParents holds the results of parent for the elements of one operation.
type elementParents map[decode.ElementID]decode.ElementID

func (b *History) findParent(by *Operation, e decode.ElementID) decode.ElementID {
	made, ok := b.findCreation(by, e)
	if !ok {
		return decode.ElementID{}
	}
	if made.Code == CreateRelation {
		return b.referenced(by, made.Parts[2])
	}
	for _, m := range b.creatorMutations(by) {
		for end := 2; end <= 3 && m.Code == CreateRelation; end++ {
			other := b.referenced(by, m.Parts[5-end])
			if b.referenced(by, m.Parts[end]) == e && (decode.Key(other[:32]) != by.ID || other[32] < e[32]) {
				return other
			}
		}
	}
	return decode.ElementID{}
}

// Permits reports whether the terms' policy allows an operation, as far as admission and invalidation are concerned.
func (t *GrantTerms) Permits(o *Operation) bool {
	if len(t.Policy) == 0 || o.isOpaque() {
		return true
	}
	if !o.hasScopes {
		o.scopes = o.Space.history.scopesOf(o)
		o.hasScopes = true
	}
	kind := o.Kind
	if o.Private() {
		kind = privateKind
	} else if o.Sealed != nil {
		kind = sealedKind
	}
	return t.permitsScopes(kind, o.scopes)
}

// permitsScopes reports whether the terms' policy allows an operation of a kind with some mutations.
func (t *GrantTerms) permitsScopes(kind string, scopes []mutationScope) bool {
	clauses := slices.DeleteFunc(slices.Clone(t.Policy), func(c policyClause) bool {
		return len(c.Kinds) > 0 && !slices.Contains(c.Kinds, kind)
	})
	kindsOnly := policyClause.hasOnlyKinds
	if len(scopes) == 0 {
		return slices.ContainsFunc(clauses, kindsOnly)
	}
	return !slices.ContainsFunc(scopes, func(x mutationScope) bool {
		return !slices.ContainsFunc(clauses, func(c policyClause) bool { return !kindsOnly(c) && c.covers(x) })
	})
}

func (c policyClause) hasOnlyKinds() bool {
	return c.covers(mutationScope{ancestry: [][]decode.ElementID{nil}})
}

func (c *policyClause) covers(t mutationScope) bool {
	root := c.root()
	return (len(c.Types) == 0 || t.typed && slices.Contains(c.Types, t.kind)) &&
		(len(c.Fields) == 0 || t.field != nil && slices.Contains(c.Fields, *t.field)) &&
		(root == decode.ElementID{} ||
			!slices.ContainsFunc(t.ancestry, func(ids []decode.ElementID) bool { return !slices.Contains(ids, root) }))
}
