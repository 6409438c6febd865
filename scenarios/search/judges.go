package search

import (
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
)

// What may fail a run besides a checker.
const (
	Ledger = "ledger" // the run is invalid, or a simulator invariant such as conservation of bytes broke
	Panic  = "panic"  // a process or the simulator panics
)

// Judges returns the names of the checkers.
func Judges() []string { return slices.Clone(checkerNames()) }

// checkerNames is computed once, because that constructs every checker.
var checkerNames = sync.OnceValue(checkers.Names)

// PropertiesOf lists the ids of a built-in checker's properties.
func PropertiesOf(checker string) (ids []string) {
	for _, p := range checkers.Properties() {
		if p.Checker() == checker {
			ids = append(ids, p.ID)
		}
	}
	return ids
}
