// Package nodetest gives tests outside node/ access to the node's tables, which are in packages that they cannot
// import. It is under testdata so that it is neither public API nor part of any build but a test's.
package nodetest

import (
	"math"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
)

// Requests returns the sorted names of all requests that a node's router has, whatever the node's protocol version.
func Requests(n *node.Node) []string { return module.RouterOf(n).Names() }

// LenientFields returns the fields of a request that ignores other keys. ok is false if the request denies them.
func LenientFields(n *node.Node, request string) (fields []string, ok bool) {
	fields, ok = module.RouterOf(n).Route(request, math.MaxUint8).Module.Lenient[request]
	return fields, ok
}

// Kinds returns the sorted names of all operation kinds. op.SchemaOf and op.Sealable give the rest of each row.
func Kinds() []string { return kinds.Names() }

// Features returns the table of features.
func Features() []feature.Row { return feature.Rows() }

// Install adds modules to one node, such as the example in node/testdata/poll. Call it on each new node, before
// the node boots.
func Install(n *node.Node, extra ...module.Module) error { return module.Install(n, extra...) }
