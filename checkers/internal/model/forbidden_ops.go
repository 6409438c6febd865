package model

import (
	"math"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// ForbiddenOp is an operation that breaks domain rules.
type ForbiddenOp struct {
	*Operation
	Breaches []Breach
}

// Changes returns the mutations of an operation, or none if no release applies it.
func (o *Operation) Changes() []Change {
	reading := o.ToSpec().Reading
	if o.changesOf == reading { // decryption replaces the reading
		return o.changes
	}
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
	return x
}

// Forbidden returns the operations of a set that break domain rules for the hosts of a reference state. An author's role
// is the one that the grants in the operation's causal past give, counting only those that take effect in the whole set.
func (k *OpSet) Forbidden(s *ReferenceState) []ForbiddenOp {
	if s.RulesApplied || s.noRules {
		return s.forbidden
	}
	s.RulesApplied = true
	v := k.Space.vocabulary
	applies := func(o *Operation) bool {
		return v.Projects(o, s.schema) && s.reads(o) && len(o.Changes()) > 0
	}
	find := func(id decode.Key) *Operation {
		if o := k.Space.byID[id]; o != nil && k.Members.Has(o.Index) && applies(o) {
			return o
		}
		return nil
	}
	for _, o := range k.Ops {
		if !applies(o) {
			continue
		}
		role := func() int { return k.Authz.AuthorRole(o) }
		if breaches := v.Breaches(Proposal{o.ID, o.Author, o.Kind, o.Changes(), role}, find); breaches != nil {
			s.forbidden = append(s.forbidden, ForbiddenOp{o, breaches})
		}
	}
	return s.forbidden
}

// BreachesAtBest returns the mutations of a proposal that are forbidden given all operations of the space, even if its
// author has the highest role that it was ever granted.
func (s *Space) BreachesAtBest(p Proposal) []Breach {
	p.Role = func() (role int) {
		for _, g := range s.Grants[p.Author] {
			role = max(role, g.Roles[p.Author])
		}
		return role
	}
	return s.vocabulary.Breaches(p, s.findApplicable)
}

// BreachesAtWorst is like BreachesAtBest, but for the role that the author certainly has at every replica.
func (s *Space) BreachesAtWorst(p Proposal) []Breach {
	p.Role = func() int {
		if len(s.Revokes[p.Author]) > 0 {
			return RoleMember
		}
		return s.RightsOps[0].Roles[p.Author]
	}
	return s.vocabulary.Breaches(p, s.findApplicable)
}

// AlwaysForbidden reports whether an admissible operation has no effect at any replica that has what it refers to.
func (s *Space) AlwaysForbidden(o *Operation) bool {
	return o.Index >= 0 && s.BreachesAtBest(Proposal{ID: o.ID, Author: o.Author, Kind: o.Kind, Changes: o.Changes()}) != nil
}

func (s *Space) findApplicable(id decode.Key) *Operation {
	if o := s.byID[id]; o != nil && s.vocabulary.Projects(o, math.MaxUint8) && len(o.Changes()) > 0 {
		return o
	}
	return nil
}
