package reference

import (
	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checkers returns the names of the checkers. They declare themselves, and so have no generated entries.
func Checkers() []string { return checkers.Names() }

// Properties returns the properties of all checkers.
func Properties() []sim.Property { return checkers.Properties() }
