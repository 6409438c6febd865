package nodetest

import (
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Types returns the sorted names in the table of types.
func Types() []string { return kinds.TypeNames() }

// TypeOf returns a type's row, with the parts that all types have.
func TypeOf(name string) kinds.Type {
	t := kinds.TypeOf(name)
	t.Parts = kinds.PartsOf(name)
	return t
}

// Lasting reports whether later members can read every operation of a kind.
func Lasting(kind string) bool { return kinds.Lasting(kind) }

// Erases reports whether the node erases the registers of a name.
func Erases(register string) bool { return kinds.ProseProp(register) }

// Rules returns the domain rules of a node's applications.
func Rules(n *node.Node) []*module.Rule { return module.RouterOf(n).Rules().All }

// CheckTraits returns an error that names each row which a node's applications lack, or which leaves a trait unstated.
func CheckTraits(n *node.Node) error {
	var errs []error
	for _, r := range Rules(n) {
		switch {
		case slices.Contains(r.Codes, op.CreateNode):
			errs = append(errs, kinds.CheckType(r.Type))
		case slices.Contains(r.Codes, op.Register):
			errs = append(errs, kinds.CheckRegister(r.Prop))
		}
	}
	for _, kind := range kinds.Names() {
		errs = append(errs, kinds.CheckKind(kind))
	}
	return errors.Join(errs...)
}
