package reference

import (
	_ "embed"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checkers returns the names of the checkers. They declare themselves, and so have no generated entries.
func Checkers() []string { return checkers.Names() }

// Properties returns the properties of all checkers.
func Properties() []sim.Property { return checkers.Properties() }

// ExcusesOf returns the only excuses that can apply to the property with an id.
func ExcusesOf(id string) []sim.Excuse { return checkers.ExcusesByProperty()[id] }

// propertyFiles has a line for each property, with its id and its files. A test of the checkers derives it from their source.
//
//go:embed property_files.txt
var propertyFiles string

// FilesOf returns the source files that decide the property with an id, by their paths in the module.
func FilesOf(id string) []string {
	for line := range strings.Lines(propertyFiles) {
		if files, ok := strings.CutPrefix(line, id+" "); ok {
			return strings.Fields(files)
		}
	}
	return nil
}
