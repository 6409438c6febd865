// Package feature states from which node release and charter version on the checkers expect each feature. The node's table in
// node/internal/feature explains them, and a test in checkers/internal/apps/all compares the two.
package feature

import "slices"

// Feature is a behaviour that came with some node release, and may need some charter version.
type Feature uint8

// Row has the first versions with a feature.
type Row struct {
	Name    string
	Release uint8
	Charter int // from 1
}

// Rows returns a copy of the table.
func Rows() []Row { return slices.Clone(table[:]) }

// Release returns the first node release with the feature, which is also its first protocol and schema.
func (f Feature) Release() uint8 { return table[f].Release }

// InSchema reports whether a host with a schema knows the feature. A space may still lack it: see InCharter.
func (f Feature) InSchema(schema uint8) bool { return schema >= f.Release() }

// InCharter reports whether a charter version, counted from 1, permits the feature.
func (f Feature) InCharter(version int) bool { return version >= table[f].Charter }
