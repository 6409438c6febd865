package subscription

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// levels lists the roles that can be granted, from op.Guest up.
func levels() []string { return []string{"guest", "member", "admin"} }

// levelNamed returns the role that one of the levels names.
func levelNamed(name string) op.Role { return op.Guest + op.Role(slices.Index(levels(), name)) }

// levelOf returns the level of a role or an invitation. An unknown one counts as op.Guest.
func levelOf(s *kit.Space, e op.Element) op.Role { return levelNamed(s.OneOf(e, "level", levels()...)) }

// clause is a clause of a policy as requests and views have it. The fields are in the order of deterministic CBOR.
type clause struct {
	Kinds  []string `cbor:"kinds,omitempty"`
	Types  []string `cbor:"types,omitempty"`
	Under  []byte   `cbor:"under,omitempty"`
	Fields []string `cbor:"fields,omitempty"`
}

const maxClauseName = 64 // bytes of a kind, a type or a field

func (c clause) valid() bool {
	names := slices.Concat(c.Kinds, c.Types, c.Fields)
	return len(names)+len(c.Under) > 0 && max(len(c.Kinds), len(c.Types), len(c.Fields)) <= op.MaxClauses &&
		!slices.ContainsFunc(names, func(name string) bool { return name == "" || len(name) > maxClauseName }) &&
		(c.Under == nil || len(c.Under) == len(op.Element{}) && op.Element(c.Under) != op.Element{})
}

// parseClauses returns the clauses of a policy, or nil if they are invalid. They must encode to the same bytes again, which
// rules out misspelt keys and empty lists: ignoring either would make the policy wider than its author meant.
func parseClauses(raw cbor.RawMessage) []clause {
	var all []clause
	if len(raw) > op.MaxValue || cbor.Unmarshal(raw, &all) != nil || len(all) == 0 || len(all) > op.MaxClauses {
		return nil
	}
	if again, err := cbor.Marshal(all); err != nil || !bytes.Equal(again, raw) ||
		slices.ContainsFunc(all, func(c clause) bool { return !c.valid() }) {
		return nil
	}
	return all
}

func clausesField() kit.Field {
	phrase := fmt.Sprintf("1 to %d clauses in at most %d bytes of canonical CBOR, each with some of kinds, types and fields "+
		"(1 to %[1]d names of 1 to %[3]d bytes) and under (an element)", op.MaxClauses, op.MaxValue, maxClauseName)
	return kit.Custom(phrase, func(raw cbor.RawMessage) bool { return parseClauses(raw) != nil })
}

// clausesOf converts the policy of a grant.
func clausesOf(policy op.Policy) (all []clause) {
	for _, c := range policy {
		x := clause{Kinds: c.Kinds, Types: c.Types, Fields: c.Fields}
		if c.Under != (op.Element{}) {
			x.Under = c.Under[:]
		}
		all = append(all, x)
	}
	return all
}

func definePolicy(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	d.SetGiven(d.Create(policyType), a, "name", "clauses")
	return nil
}

func defineRole(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	role := d.Create(roleType)
	if d.SetGiven(role, a, "name", "level"); !a.Has("policy") {
		return nil
	}
	if a.Text("level") == "admin" {
		return errors.New("policy cannot restrict the level admin; choose guest or member")
	}
	d.Set(role, "limited", true) // still says so when the policy is gone
	d.Relate(role, limitedBy, a.Element("policy"))
	return nil
}

// scope is what a role gives. A level of op.None means that it cannot be granted.
type scope struct {
	level  op.Role
	policy []clause // nil if it restricts nothing
}

// key returns a text that is the same for equal scopes.
func (x scope) key(s *kit.Space) string { return string(s.Encode([]any{x.level, x.policy})) }

// fields returns the fields of a grant of the scope, or nil.
func (x scope) fields() kit.Object {
	if x.level == op.None {
		return nil
	}
	fields := kit.Object{"role": x.level}
	if x.policy != nil {
		fields["policy"] = x.policy
	}
	return fields
}

// scopeOf returns what a live role gives.
func scopeOf(s *kit.Space, role op.Element) scope {
	return kit.Memo(s, "scope", role, func() scope {
		x := scope{level: levelOf(s, role)}
		policy, found := s.Target(role, limitedBy, policyType)
		if found {
			x.policy = parseClauses(s.Register(policy, "clauses"))
		}
		if limited := found || kit.Decode[bool](s, role, "limited"); limited && (x.policy == nil || x.level == op.Admin) {
			return scope{}
		}
		return x
	})
}

// roleNames returns the name of the oldest role with each scope, by the scope's key.
func roleNames(s *kit.Space) map[string]string {
	return kit.Memo(s, "role names", op.Element{}, func() map[string]string {
		names := map[string]string{}
		for _, role := range slices.Backward(s.All(roleType)) {
			names[scopeOf(s, role).key(s)] = s.Text(role, "name")
		}
		return names
	})
}

func policyCard(s *kit.Space, policy op.Element) cbor.RawMessage {
	return s.Card("policy", policy, func() kit.Object {
		return kit.Object{"id": policy, "name": s.Text(policy, "name"), "clauses": parseClauses(s.Register(policy, "clauses"))}
	})
}

func roleCard(s *kit.Space, role op.Element) cbor.RawMessage {
	return s.Card("role", role, func() kit.Object {
		return kit.Object{
			"id": role, "name": s.Text(role, "name"), "level": s.OneOf(role, "level", levels()...),
			"policy": idOrNull(s.Target(role, limitedBy, policyType)), "grant": orNull(scopeOf(s, role).fields()),
			"links": s.Links(role), "hints": s.Hints(role),
		}
	})
}

// rolesWith returns the roles that a policy limits.
func rolesWith(s *kit.Space, policy op.Element) []op.Element {
	return s.Sources(policy, limitedBy, roleType)
}
