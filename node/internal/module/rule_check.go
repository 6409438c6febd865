package module

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Write is an operation or a draft, as the rules see it.
type Write struct {
	ID        op.ID // zero for a draft
	Kind      string
	Mutations []op.Mutation
	Author    *op.Key // the user for whom it acts
	Principal *op.Key // may be nil
}

// Facts is what the rules need to know of a space. Neither the graph nor the order of arrival is among it.
type Facts interface {
	// Lookup returns an operation that the replica applies, whether or not it takes effect.
	Lookup(op.ID) (Write, bool)
	// AuthorRole returns the role of the author of the write that is being checked.
	AuthorRole() op.Role
	// Charter returns the version of the space's charter.
	Charter() op.CharterVersion
}

// Check returns the first mutation of a write that the rules forbid, or nil. It permits any mutation of an element whose
// creation is unknown, since that element is not visible. So check again when a missing operation arrives.
func (s *RuleSet) Check(w Write, facts Facts) *Violation {
	c := check{s, w, facts}
	for i := range w.Mutations {
		m := &w.Mutations[i]
		e := element{m, w.ID, w.Author, w.Kind, w.Principal}
		if m.Code > op.CreateRelation {
			e = c.find(&m.Element)
		}
		if e.created == nil {
			continue
		}
		if m.Restores(w.Kind) {
			if !c.mayRestore(e) {
				return &Violation{m, e.created.Type, nil, restorer}
			}
			continue
		}
		if rule, unmet := c.mutation(m, e); unmet != nothing {
			return &Violation{m, e.created.Type, rule, unmet}
		}
	}
	return nil
}

// check is the check of one write.
type check struct {
	rules *RuleSet
	Write
	facts Facts
}

// element is the origin of an element. It is zero if that is unknown.
type element struct {
	created *op.Mutation
	op      op.ID
	creator *op.Key
	kind    string // of that operation

	principal *op.Key // likewise
}

// governing returns the rules for an element's type in a table, or nil if the element is older than all of them.
func (e element) governing(table map[string][]*Rule) []*Rule {
	rules := table[e.created.Type]
	if !slices.ContainsFunc(rules, func(r *Rule) bool { return r.admits(e.kind) }) {
		return nil
	}
	return rules
}

// admits reports whether a kind of operation is as recent as the rule's type.
func (r *Rule) admits(kind string) bool {
	if r.Since == 0 {
		return true
	}
	schema, _ := op.SchemaOf(kind)
	return schema >= r.Since
}

func (c *check) find(id *op.Element) element {
	w := c.Write
	if id.Op() != w.ID {
		w, _ = c.facts.Lookup(id.Op())
	}
	if i := int(id.Index()); i < len(w.Mutations) && w.Mutations[i].Code <= op.CreateRelation {
		return element{&w.Mutations[i], w.ID, w.Author, w.Kind, w.Principal}
	}
	return element{}
}

// mutation checks one mutation of an element. If no rule permits it, it returns the last rule that covers it, if any, and
// the requirement that is not met.
func (c *check) mutation(m *op.Mutation, e element) (rule *Rule, unmet requirement) {
	rules, from := e.governing(c.rules.vertices), ""
	switch {
	case rules != nil && e.created.Code == op.CreateRelation:
		return nil, someRule
	case rules != nil:
	case e.created.Code == op.CreateNode:
		return nil, nothing
	default:
		if rules = e.governing(c.rules.relations); rules == nil {
			return nil, nothing
		}
		source := c.find(&e.created.From)
		if m.Code == op.Move && m.From != e.created.From && (c.mayBeGoverned(source) || c.mayBeGoverned(c.find(&m.From))) {
			return nil, sameSource
		}
		if !c.mayBeGoverned(source) {
			return nil, nothing
		}
		if source.created == nil {
			return nil, someRule
		}
		if from = source.created.Type; m.Code == op.CreateRelation {
			e = source
		}
	}
	unmet = someRule
	for _, r := range rules {
		if r.From == from && r.Prop == m.Prop && slices.Contains(r.Codes, m.Code) && r.Charter <= c.facts.Charter() {
			if rule, unmet = r, c.unmet(r, m, e); unmet == nothing {
				break
			}
		}
	}
	return rule, unmet
}

// mayRestore is the one rule for restorations, in all applications: a vertex's creator and admins may take it out of the trash.
func (c *check) mayRestore(e element) bool {
	inTrash := e.created.Code == op.CreateNode && op.Restorable(e.created.Type) && e.governing(c.rules.vertices) != nil
	return inTrash && feature.Trash.InCharter(c.facts.Charter()) && c.permitsAuthor(Who{Creator: true, Role: op.Admin}, e)
}

// mayBeGoverned reports whether the source of a relation is governed or unknown. An unknown one may be in another space,
// where a view across spaces would show the relation.
func (c *check) mayBeGoverned(source element) bool {
	return source.created == nil || source.governing(c.rules.vertices) != nil
}

// unmet returns the first requirement of a rule that a mutation does not meet.
func (c *check) unmet(r *Rule, m *op.Mutation, e element) requirement {
	switch {
	case !c.permitsAuthor(r.By, e):
		return author
	case r.Kinds != nil && !slices.Contains(r.Kinds, c.Kind), !r.admits(c.Kind):
		return kind
	case r.To != "" && !c.mayBeVertex(&m.To, r.To):
		return target
	case r.Value != nil && !bytes.Equal(m.Value, r.Value), r.NamesAuthor && !endsWith(m.Value, c.Author):
		return value
	case r.OwnAdditions && slices.ContainsFunc(m.Dots, c.addedByOther):
		return ownAdditions
	case r.With != "" && !slices.ContainsFunc(c.Mutations, func(x op.Mutation) bool { return x.Element == m.Element && x.Prop == r.With }):
		return companion
	}
	return nothing
}

func (c *check) permitsAuthor(by Who, e element) bool {
	if by.Principal && e.principal != nil && *e.principal == *c.Author && feature.Principals.InCharter(c.facts.Charter()) {
		return true
	}
	return by.Anyone || by.AtCreation && e.op == c.ID || by.Creator && *e.creator == *c.Author ||
		by.Role != op.None && c.facts.AuthorRole() >= by.Role ||
		by.Successor && feature.Succession.InCharter(c.facts.Charter()) && c.facts.AuthorRole() == op.Owner
}

// mayBeVertex reports whether an element is a vertex of a type, or unknown. A member who joined a sealed space late
// cannot read the creation of older elements, and must still see what refers to them.
func (c *check) mayBeVertex(id *op.Element, vertexType string) bool {
	m := c.find(id).created
	return m == nil || m.Code == op.CreateNode && m.Type == vertexType
}

func (c *check) addedByOther(d op.Dot) bool {
	w, known := c.facts.Lookup(d.Op())
	return known && *w.Author != *c.Author
}

// endsWith reports whether a value is an array whose last item is an identity.
func endsWith(value []byte, identity *op.Key) bool {
	const keyHead = "\x58\x20" // of a byte string of 32 bytes
	var items []cbor.RawMessage
	return cbor.Unmarshal(value, &items) == nil && len(items) > 0 && string(items[len(items)-1]) == keyHead+string(identity[:])
}
