package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Type declares a type of vertex, and who may change it. Every replica ignores an operation that does anything else to it.
// A zero module.Who permits nobody.
type Type struct {
	Name           string
	Create, Delete module.Who
	Registers      []Props
	Relations      []Relation    // that lead from it
	Rules          []module.Rule // for properties of other value types; their Type is filled in
}

// Props names registers that the same authors may write.
type Props struct {
	By    module.Who
	Names []string
}

// Relation declares a type of relation. For Create, "the creator" is that of its source.
type Relation struct {
	Name           string
	To             string // the type of its target; "" permits any
	Create, Delete module.Who
}

// Anyone permits whoever may write in the space.
func Anyone() module.Who { return module.Who{Anyone: true} }

// AtCreation permits only the operation that creates the element.
func AtCreation() module.Who { return module.Who{AtCreation: true} }

// Creator permits the identity that created the element.
func Creator() module.Who { return module.Who{Creator: true} }

// CreatorOrAdmin permits the identity that created the element, admins and owners.
func CreatorOrAdmin() module.Who { return module.Who{Creator: true, Role: op.Admin} }

// Admins permits admins and owners.
func Admins() module.Who { return module.Who{Role: op.Admin} }

// Registers returns a list with one group of registers.
func Registers(by module.Who, names ...string) []Props { return []Props{{by, names}} }

func (t Type) rules(since uint64) (all []module.Rule) {
	add := func(r module.Rule, code op.Code, by module.Who) {
		r.Codes = []op.Code{code}
		r.By = by
		r.Since = since
		if by != (module.Who{}) {
			all = append(all, r)
		}
	}
	add(module.Rule{Type: t.Name}, op.CreateNode, t.Create)
	add(module.Rule{Type: t.Name}, op.Delete, t.Delete)
	for _, p := range t.Registers {
		for _, name := range p.Names {
			add(module.Rule{Type: t.Name, Prop: name}, op.Register, p.By)
		}
	}
	for _, r := range t.Relations {
		add(module.Rule{Type: r.Name, From: t.Name, To: r.To}, op.CreateRelation, r.Create)
		add(module.Rule{Type: r.Name, From: t.Name}, op.Delete, r.Delete)
	}
	for _, r := range t.Rules {
		r.Since = since
		if r.From == "" {
			r.Type = t.Name
		}
		all = append(all, r)
	}
	return all
}
