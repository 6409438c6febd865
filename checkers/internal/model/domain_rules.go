package model

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// VertexRules are an application's domain rules for one type of vertex. Whatever they do not allow is forbidden, and an
// operation with a forbidden mutation has no effect.
type VertexRules struct {
	Permissions
	Relations map[string]RelationRules // the relations that lead from such a vertex, by type

	// FromSchema is the first schema whose operations may change such a vertex and its relations. The rules do not apply
	// to elements of the same names that earlier schemas create.
	FromSchema uint8
}

// RelationRules are the rules for one type of relation from one type of vertex. Its source never changes.
type RelationRules struct {
	Permissions        // Create refers to the source: its creator, or the operation that created it
	Target      string // the type of vertex that it leads to; "" for any element
}

// Permissions lists the ways to do each thing to an element. Any one of a list is enough.
type Permissions struct {
	Create, Delete, Move []Permit
	Props                map[string][]Permit // by property or metadata key
}

// Permit is one way to make a mutation.
type Permit struct {
	Who   Actors
	Kinds []string // of the operation; nil for any
	Third bool     // only from charter version 3 on

	// For properties.
	Codes        []uint64
	Equals       any    // if not nil, the only value
	EndsInAuthor bool   // the value is an array whose last item is the author's identity
	OwnAdditions bool   // it removes only what the same identity added
	Alongside    string // the operation also writes this property of the element
}

// Actors is a set of authors, of which any may act.
type Actors uint8

// The members of Actors.
const (
	AnyWriter   Actors = 1 << iota
	CreatingOp         // the operation that creates the element
	ItsCreator         // the user who created it
	AdminsAndUp        // admins and owners
	OwnersOnly
	ItsPrincipal // from charter version 3 on, the user whose delegate created it
	Successors   // owners, from charter version 3 on
)

// Change is a mutation as the domain rules see it.
type Change struct {
	Code     uint64
	Element  decode.ElementID // created or changed
	Name     string           // the type that it creates, or the property that it writes
	From, To decode.ElementID // of a relation
	Value    cbor.RawMessage
	Cancels  []decode.ElementID // additions
	Restores bool               // it cancels deletions of its element instead
}

// Breach is a mutation that the rules forbid.
type Breach struct {
	Change
	Type string // of the element
}

func (b *Breach) String() string {
	if b.Restores {
		return fmt.Sprintf("the restoration of %s %.6x", b.Type, b.Element)
	}
	switch b.Code {
	case CreateNode, CreateRelation:
		return "the creation of a " + b.Type
	case DeleteElement:
		return fmt.Sprintf("the deletion of %s %.6x", b.Type, b.Element)
	case MoveRelation:
		return fmt.Sprintf("the move of %s %.6x", b.Type, b.Element)
	}
	return fmt.Sprintf("the write to %q of %s %.6x", b.Name, b.Type, b.Element)
}

// Proposal is an operation, or what a request would make one say.
type Proposal struct {
	ID, Author decode.Key // the author is the user for whom it acts
	Kind       string
	Changes    []Change
	Role       func() int // of the author
	Charter    int        // the version that applies to it
}

// ruleCheck applies the rules to one proposal.
type ruleCheck struct {
	Proposal
	*Vocabulary
	find func(decode.Key) *Operation // nil for an operation that is not there to be read
}

// origin is how an element was created.
type origin struct {
	Change
	op, author decode.Key
	schema     uint8 // of that operation
	principal  decode.Key
}

// Breaches returns the forbidden mutations of a proposal. find returns the operations that a replica has and applies,
// whether or not they take effect, and nil for others. An element whose creation is not among them is invisible, so no
// rule protects it.
func (v *Vocabulary) Breaches(p Proposal, find func(decode.Key) *Operation) (all []Breach) {
	c := ruleCheck{p, v, find}
	for _, x := range p.Changes {
		if made, known := c.originOf(x.Element); known && !c.allows(x, made) {
			all = append(all, Breach{x, made.Name})
		}
	}
	return all
}

func (c *ruleCheck) originOf(e decode.ElementID) (origin, bool) {
	id, author, kind, changes := decode.Key(e[:32]), c.Author, c.Kind, c.Changes
	var principal decode.Key
	if id != c.ID {
		o := c.find(id)
		if o == nil {
			return origin{}, false
		}
		author, kind, changes = o.User, o.Kind, o.Changes()
		principal = o.Principal
	}
	if i := int(e[32]); i < len(changes) && changes[i].Code <= CreateRelation {
		return origin{changes[i], id, author, c.SchemaOf(kind), principal}, true
	}
	return origin{}, false
}

// allows reports whether the rules allow a change to an element with the given origin.
func (c *ruleCheck) allows(x Change, made origin) bool {
	if x.Restores {
		return c.allowsRestoration(made)
	}
	if vertex, governed := c.rulesOf(made); governed {
		return made.Code == CreateNode && c.SchemaOf(c.Kind) >= vertex.FromSchema && c.anyPermit(vertex.permitsFor(x), x, made)
	}
	if made.Code == CreateNode {
		return true
	}
	relation, source, governed := c.relationRules(made, made.From)
	if x.Code == MoveRelation && x.From != made.From {
		_, _, entersApp := c.relationRules(made, x.From)
		return !governed && !entersApp
	}
	if !governed {
		return true
	}
	if c.SchemaOf(c.Kind) < c.vertexRules[source.Name].FromSchema {
		return false
	}
	if x.Code == CreateRelation || x.Code == MoveRelation {
		target, known := c.originOf(x.To)
		if known && relation.Target != "" && (target.Code != CreateNode || target.Name != relation.Target) {
			return false
		}
	}
	if x.Code == CreateRelation {
		made = source
	}
	return c.anyPermit(relation.permitsFor(x), x, made)
}

// rulesOf returns the rules for an element whose type is that of a vertex.
func (c *ruleCheck) rulesOf(made origin) (_ VertexRules, governed bool) {
	if rules, named := c.vertexRules[made.Name]; named && made.schema >= rules.FromSchema {
		return rules, true
	}
	return VertexRules{}, false
}

// relationRules returns the rules for a relation if it leads from an element. A relation is governed if some application
// has rules for its type, unless its source is known to belong to no application.
func (c *ruleCheck) relationRules(made origin, from decode.ElementID) (_ RelationRules, source origin, governed bool) {
	if since, named := c.relationSchemas[made.Name]; !named || made.schema < since {
		return RelationRules{}, source, false
	}
	source, known := c.originOf(from)
	if !known {
		return RelationRules{}, source, true
	}
	vertex, governed := c.rulesOf(source)
	return vertex.Relations[made.Name], source, governed
}

func (p Permissions) permitsFor(x Change) []Permit {
	switch x.Code {
	case CreateNode, CreateRelation:
		return p.Create
	case DeleteElement:
		return p.Delete
	case MoveRelation:
		return p.Move
	}
	return slices.DeleteFunc(slices.Clone(p.Props[x.Name]), func(q Permit) bool { return !slices.Contains(q.Codes, x.Code) })
}

func (c *ruleCheck) anyPermit(permits []Permit, x Change, made origin) bool {
	return slices.ContainsFunc(permits, func(p Permit) bool {
		if p.Third && c.Charter < upgradedVersion {
			return false
		}
		return (p.Kinds == nil || slices.Contains(p.Kinds, c.Kind)) && c.meetsConditions(p, x) && c.isActor(p.Who, made)
	})
}

func (c *ruleCheck) isActor(who Actors, made origin) bool {
	if who&ItsPrincipal != 0 && feature.Principals.InCharter(c.Charter) && made.principal == c.Author {
		return true
	}
	return who&AnyWriter != 0 || who&CreatingOp != 0 && made.op == c.ID || who&ItsCreator != 0 && made.author == c.Author ||
		who&AdminsAndUp != 0 && c.Role() >= RoleAdmin || who&OwnersOnly != 0 && c.Role() == RoleOwner ||
		who&Successors != 0 && feature.Succession.InCharter(c.Charter) && c.Role() == RoleOwner
}

func (c *ruleCheck) meetsConditions(p Permit, x Change) bool {
	if p.Equals != nil && !bytes.Equal(x.Value, decode.Encode(p.Equals)) {
		return false
	}
	if p.EndsInAuthor {
		var items []cbor.RawMessage
		if cbor.Unmarshal(x.Value, &items) != nil || len(items) == 0 || !bytes.Equal(items[len(items)-1], decode.Encode(c.Author[:])) {
			return false
		}
	}
	if p.OwnAdditions && slices.ContainsFunc(x.Cancels, func(addition decode.ElementID) bool {
		o := c.find(decode.Key(addition[:32]))
		return o != nil && o.User != c.Author
	}) {
		return false
	}
	return p.Alongside == "" || slices.ContainsFunc(c.Changes, func(y Change) bool {
		return y.Code > DeleteElement && y.Element == x.Element && y.Name == p.Alongside
	})
}

// AddRules adds the rules for a type of vertex. It returns false if the type already has some.
func (v *Vocabulary) AddRules(vertexType string, rules VertexRules) bool {
	if _, taken := v.vertexRules[vertexType]; taken {
		return false
	}
	if v.vertexRules == nil {
		v.vertexRules, v.relationSchemas = map[string]VertexRules{}, map[string]uint8{}
	}
	v.vertexRules[vertexType] = rules
	for _, name := range slices.Sorted(maps.Keys(rules.Relations)) {
		if since, named := v.relationSchemas[name]; !named || rules.FromSchema < since {
			v.relationSchemas[name] = rules.FromSchema
		}
	}
	return true
}

// HasRules reports whether an application has rules for a type of vertex or relation.
func (v *Vocabulary) HasRules(elementType string) bool {
	_, vertex := v.vertexRules[elementType]
	_, relation := v.relationSchemas[elementType]
	return vertex || relation
}
