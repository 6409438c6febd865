package module

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Rule permits some mutations of one type of element. A type that any rule names is governed: what no rule permits on
// it is forbidden, including other properties and other value types. An operation with a forbidden mutation is stored
// and forwarded, but has no effect on any replica.
//
// A type of relation is governed only where it leads from a governed vertex, and its source then never changes. Other
// relations, and lists and trees of other elements, may refer to a governed vertex freely.
//
// Replicas must agree on the rules, so those of a released type cannot change.
type Rule struct {
	Type  string    // of the element
	From  string    // for a relation: the type of its source, a governed vertex
	To    string    // for the creation or move of a relation: the type of its target; "" permits any
	Codes []op.Code // the mutations
	Prop  string    // the property or metadata key that they write
	By    Who
	Kinds []string // the operation kinds that may carry them; nil permits any. An author picks its kind freely

	// Since is the schema that introduced the type, which all of its rules must state alike. Only operations of that schema
	// or a later one can create or change a governed element. What an older kind creates under the same name is an
	// ordinary element, so the spaces in which users had such elements keep them.
	Since uint64
	App   string // the name of the rule's module; the router sets it

	// Charter is the first charter version that has the rule. Earlier ones lack it, so it must not be all that governs its type.
	Charter op.CharterVersion

	// Further conditions on a write to a property.
	Value        []byte // the only permitted value, as CBOR
	NamesAuthor  bool   // the value is an array that ends with the author's identity
	OwnAdditions bool   // it cancels only additions by the same identity
	With         string // the operation also writes this property of the element
}

// Who says whom a rule permits. Meeting one field is enough. For the creation of a relation, "the element" is its source.
type Who struct {
	Anyone     bool    // who may write in the space
	AtCreation bool    // the operation that creates the element, and so nobody afterwards
	Creator    bool    // the user who created the element, on any linked device
	Principal  bool    // from op.CharterV3 on, the user whose delegate created it: see journal.Log.Principal
	Successor  bool    // an owner, from op.CharterV3 on, so that what its creator has left can still be managed
	Role       op.Role // op.Admin or op.Owner: whoever has at least that role
}

// Creates reports whether the rule is about the creation of an element.
func (r *Rule) Creates() bool { return r.Codes[0] <= op.CreateRelation }

// String names what the rule permits, such as "delete Message" or "register Message.text".
func (r *Rule) String() string {
	subject := r.Type
	if r.From != "" {
		subject += " of " + r.From
	}
	if r.Prop != "" {
		subject += "." + r.Prop
	}
	if r.Creates() {
		return "create " + subject
	}
	return r.Codes[0].String() + " " + subject
}

// validate checks that a rule's fields fit together.
func (r *Rule) validate() error {
	only := func(codes ...op.Code) bool {
		return !slices.ContainsFunc(r.Codes, func(c op.Code) bool { return !slices.Contains(codes, c) })
	}
	structural := slices.ContainsFunc(r.Codes, func(c op.Code) bool { return c <= op.Delete || c == op.Move })
	switch {
	case r.Type == "" || len(r.Codes) == 0 || r.By == Who{}:
		return errors.New("needs Type, Codes and By")
	case r.By.Role != op.None && r.By.Role < op.Admin:
		return errors.New("names a role below admin; use Anyone")
	case structural && len(r.Codes) > 1:
		return errors.New("must have only one code if that creates, deletes or moves")
	case structural != (r.Prop == ""), structural && r.With != "":
		return errors.New("must have Prop, and may have With, only if it writes a property")
	case r.From == "" && only(op.CreateRelation, op.Move), r.From != "" && only(op.CreateNode):
		return errors.New("must have From if and only if it is about a relation")
	case r.To != "" && !only(op.CreateRelation, op.Move):
		return errors.New("has To, but neither creates nor moves a relation")
	case (r.Value != nil || r.NamesAuthor) && !only(op.Register, op.Metadata, op.SetAdd, op.SetRemove, op.Assign, op.MapPut):
		return errors.New("can restrict only the values of registers, metadata, sets and maps")
	case r.OwnAdditions && !only(op.SetRemove, op.Assign, op.MapPut, op.MapRemove):
		return errors.New("has OwnAdditions, but a code that cancels none")
	}
	return nil
}

// RuleSet is the rules of all modules. It is immutable.
type RuleSet struct {
	All       []*Rule
	vertices  map[string][]*Rule // by type
	relations map[string][]*Rule
}

// newRuleSet merges the rules of some modules. It fails on an invalid rule, or if two modules govern one type of vertex.
func newRuleSet(modules []Module) (*RuleSet, error) {
	s, owner := &RuleSet{vertices: map[string][]*Rule{}, relations: map[string][]*Rule{}}, map[string]string{}
	for _, m := range modules {
		for i := range m.Rules {
			r := &m.Rules[i]
			if err := r.validate(); err != nil {
				return nil, fmt.Errorf("module %s: rule %d (type %q) %w", m.Name, i, r.Type, err)
			}
			if r.App == "" {
				r.App = m.Name
			}
			if s.All = append(s.All, r); r.From != "" {
				s.relations[r.Type] = append(s.relations[r.Type], r)
				continue
			}
			if other, taken := owner[r.Type]; taken && other != m.Name {
				return nil, fmt.Errorf("modules %s and %s both have rules for the type %q", other, m.Name, r.Type)
			}
			if earlier := s.vertices[r.Type]; earlier != nil && earlier[0].Since != r.Since {
				return nil, fmt.Errorf("module %s: the rules for the type %q differ in Since", m.Name, r.Type)
			}
			s.vertices[r.Type], owner[r.Type] = append(s.vertices[r.Type], r), m.Name
		}
	}
	for _, r := range s.All {
		if r.From != "" && (s.vertices[r.From] == nil || s.vertices[r.Type] != nil) {
			return nil, fmt.Errorf("rule %q: %s must be a governed type of vertex, and %s must not", r, r.From, r.Type)
		}
	}
	return s, nil
}
