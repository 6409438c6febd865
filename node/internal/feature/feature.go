// Package feature lists what each node release and charter version adds. Code asks for a feature by name, and compares no
// version numbers. The checkers have their own table, in checkers/internal/feature.
package feature

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Feature is a behaviour that came with some node release, and may need some charter version.
type Feature uint8

// Row describes a feature. The numbers of a released row are frozen.
type Row struct {
	Name    string
	Release uint8
	Charter op.CharterVersion
	Adds    string // Markdown, which go generate ./checkers writes into docs/lgos/network.md
}

// Rows returns a copy of the table.
func Rows() []Row { return slices.Clone(table[:]) }

// Release returns the first node release with the feature, which is also its first protocol and schema.
func (f Feature) Release() uint8 { return table[f].Release }

// Charter returns the first charter version with the feature.
func (f Feature) Charter() op.CharterVersion { return table[f].Charter }

// InProtocol reports whether a node or a link with a protocol knows the feature. A space may still lack it: see InCharter.
func (f Feature) InProtocol(protocol uint8) bool { return protocol >= f.Release() }

// InSchema is InProtocol for the schema of a node or a graph.
func (f Feature) InSchema(schema uint64) bool { return schema >= uint64(f.Release()) }

// InCharter reports whether a charter version permits the feature.
func (f Feature) InCharter(version op.CharterVersion) bool { return version >= f.Charter() }
