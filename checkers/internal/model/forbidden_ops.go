package model

import (
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// ForbiddenOp is an operation that breaks domain rules.
type ForbiddenOp struct {
	*Operation
	Breaches []Breach
}

// Changes returns the mutations of an operation, or none if no release applies it.
func (o *Operation) Changes() []Change {
	if o.Reading != nil && o.changesOf == o.Reading { // decryption replaces the reading
		return o.changes
	}
	reading := o.ToSpec().Reading
	o.changes, o.changesOf = nil, reading
	var body struct {
		Mutations [][]cbor.RawMessage `cbor:"1,keyasint"`
	}
	if reading.Idle() || cbor.Unmarshal(o.RawBody, &body) != nil {
		return nil
	}
	for i, parts := range body.Mutations {
		o.changes = append(o.changes, o.decodeChange(i, parts))
	}
	return o.changes
}

// decodeChange decodes a mutation. It ignores errors, because the specs have read the operation.
func (o *Operation) decodeChange(index int, parts []cbor.RawMessage) (x Change) {
	element := func(raw cbor.RawMessage) decode.ElementID {
		if own := 0; raw[0]>>5 == 0 && cbor.Unmarshal(raw, &own) == nil {
			return ElementOf(o, own)
		}
		return decode.ReferencedElement(raw)
	}
	_ = cbor.Unmarshal(parts[0], &x.Code)
	if x.Code <= CreateRelation {
		x.Element = ElementOf(o, index)
		_ = cbor.Unmarshal(parts[1], &x.Name)
	} else {
		x.Element = element(parts[1])
	}
	switch x.Code {
	case CreateNode, DeleteElement:
		return x
	case CreateRelation, MoveRelation:
		x.From, x.To = element(parts[2]), element(parts[3])
		return x
	case SetRegister, AddValue, RemoveValue, SetMeta, AssignValue:
		x.Value = parts[3]
	case PutEntry:
		x.Value = parts[4]
	}
	_ = cbor.Unmarshal(parts[2], &x.Name)
	if _, _, removes, dots := (&PropertyChange{Code: x.Code, Rest: parts[3:]}).RemovalTarget(); removes {
		_ = cbor.Unmarshal(dots, &x.Cancels)
	}
	x.Restores = o.Kind == RestoreKind && x.Code == RemoveValue && x.Name == RestoredProp
	return x
}

// Forbidden returns the operations of a set that break domain rules for the hosts of a reference state. An author's role
// is the one that the grants in the operation's causal past give, counting only those that take effect in the whole set.
func (k *OpSet) Forbidden(s *ReferenceState) []ForbiddenOp {
	if s.RulesApplied || s.noRules {
		return s.forbidden
	}
	s.RulesApplied = true
	var applied container.Bitset
	for _, o := range k.Ops {
		if k.applies(s, o) {
			applied.Add(o.Index)
		}
	}
	for _, o := range k.Ops {
		if !applied.Has(o.Index) {
			continue
		}
		breaches := k.breaches(s, o, applied)
		if breaches == nil {
			breaches = k.beyondCheckpoint(o)
		}
		if breaches == nil {
			breaches = k.beyondPolicy(s, o)
		}
		if breaches != nil {
			s.forbidden = append(s.forbidden, ForbiddenOp{o, breaches})
		}
	}
	k.applyRooms(s, func(o *Operation) bool { return applied.Has(o.Index) })
	return s.forbidden
}

// beyondCheckpoint returns the mutations of a final operation that refer to an operation outside its checkpoint.
func (k *OpSet) beyondCheckpoint(o *Operation) (breaches []Breach) {
	chain := k.Authz.Chain
	if c := o.facts.within; c != nil && int(c.Height) < len(chain) && chain[c.Height] == c {
		return nil
	}
	checkpoint := chain.Covering(o)
	if checkpoint == nil {
		return nil
	}
	isBeyond := func(e decode.ElementID) bool {
		x := k.Space.byID[decode.Key(e[:32])]
		return x == nil || !checkpoint.Cut.Has(x.Index)
	}
	for _, x := range o.Changes() {
		hasEnds := x.Code == CreateRelation || x.Code == MoveRelation
		switch {
		case isBeyond(x.Element),
			hasEnds && (isBeyond(x.From) || isBeyond(x.To)),
			x.Code == RemoveValue && slices.ContainsFunc(x.Cancels, isBeyond):
			breaches = append(breaches, Breach{x, "element beyond its checkpoint"})
		}
	}
	if breaches == nil {
		o.facts.within = checkpoint
	}
	return breaches
}

// applies reports whether an operation, which may be nil, is in the set and has mutations that the hosts of a state apply.
func (k *OpSet) applies(s *ReferenceState, o *Operation) bool {
	if o == nil || !k.Members.Has(o.Index) {
		return false
	}
	f := k.Space.factsOf(o)
	return f.schema != 0 && f.schema <= s.schema && len(f.written) > 0 && (s.schema >= PrivateSchema || !o.Private()) && s.reads(o)
}

// ruleVerdict is what the rules say about an operation in every state that gives the same answers to their questions.
type ruleVerdict struct {
	found    []int        // the indexes of those that the rules looked for and found
	absent   []*Operation // the others
	role     int          // of the author; -1 if they did not ask
	breaches []Breach
}

// breaches applies the rules to an operation, unless an earlier verdict holds in the state, which applies some operations.
func (k *OpSet) breaches(s *ReferenceState, o *Operation, applied container.Bitset) []Breach {
	for i := range o.facts.rules {
		v := &o.facts.rules[i]
		missing := slices.ContainsFunc(v.found, func(index int) bool { return !applied.Has(index) })
		arrived := slices.ContainsFunc(v.absent, func(x *Operation) bool { return k.applies(s, x) })
		if !missing && !arrived && (v.role < 0 || v.role == k.Authz.AuthorRole(o)) {
			return v.breaches
		}
	}
	return k.applyRules(s, o)
}

// applyRules returns the breaches of an operation in a state, and keeps the verdict for other states.
func (k *OpSet) applyRules(s *ReferenceState, o *Operation) []Breach {
	v, lasts := ruleVerdict{role: -1}, true
	askRole := func() int {
		v.role = k.Authz.AuthorRole(o)
		return v.role
	}
	p := Proposal{o.ID, o.User, o.Kind, o.Changes(), askRole, o.CharterVersion()}
	v.breaches = k.Space.vocabulary.Breaches(p, func(id decode.Key) *Operation {
		x := k.Space.byID[id]
		if !k.applies(s, x) {
			v.absent, lasts = append(v.absent, x), lasts && x != nil // an unknown operation may yet be learned
			return nil
		}
		if !slices.Contains(v.found, x.Index) {
			v.found = append(v.found, x.Index)
		}
		return x
	})
	if lasts {
		o.facts.rules = append(o.facts.rules, v)
	}
	return v.breaches
}

// BreachesAtBest returns the mutations of a proposal that are forbidden given all operations of the space, even if its
// author has the highest role that it was ever granted.
func (s *Space) BreachesAtBest(p Proposal) []Breach {
	p.Charter = s.CharterVersion()
	p.Role = func() (role int) {
		for _, g := range s.grants[p.Author] {
			role = max(role, g.Roles[p.Author])
		}
		return role
	}
	return s.vocabulary.Breaches(p, s.findApplicable)
}

// BreachesAtWorst is like BreachesAtBest, but for the role that the author certainly has at every replica.
func (s *Space) BreachesAtWorst(p Proposal) []Breach {
	p.Charter = s.CharterVersion()
	p.Role = func() int {
		if len(s.revokes[p.Author]) > 0 {
			return RoleMember
		}
		return s.RightsOps[0].Roles[p.Author]
	}
	return s.vocabulary.Breaches(p, s.findApplicable)
}

// AlwaysForbidden reports whether an admissible operation has no effect at any replica that has what it refers to.
func (s *Space) AlwaysForbidden(o *Operation) bool {
	return o.Index >= 0 && s.BreachesAtBest(Proposal{ID: o.ID, Author: o.User, Kind: o.Kind, Changes: o.Changes()}) != nil
}

func (s *Space) findApplicable(id decode.Key) *Operation {
	if o := s.byID[id]; o != nil && s.vocabulary.Projects(o, math.MaxUint8) && len(o.Changes()) > 0 {
		return o
	}
	return nil
}
