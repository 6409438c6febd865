package search

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
)

// From generator 6 on, a sweep has focused runs between the broad ones. They should get a third of its CPU time. Measured times
// would make the choice of runs depend on the machine, so the share is fixed as a count, which BenchmarkFocusedRun calibrates.
const broadOneIn = 7

// CheckThemes reports whether the swarm can make the focused runs that Themes asks for.
func (w *Swarm) CheckThemes() error {
	for _, theme := range w.Themes {
		if !slices.Contains(themeNames(), theme) {
			return errors.New(suggest.Unknown("theme", theme, Themes()))
		}
		if first := FirstGeneratorOf(theme); w.version() < first {
			return fmt.Errorf("the theme %s needs generator %d or later: choose that, and name no scenario", theme, first)
		}
	}
	if len(w.Themes) > 0 && w.Nodes != 0 {
		return errors.New("focused runs have 2 to 6 hosts: give no number of nodes")
	}
	return nil
}

// firstRecipe returns the recipe that run n has unless earlier results suggest another. Focused runs take their themes in turn.
func (w *Swarm) firstRecipe(n int) Recipe {
	switch {
	case len(w.Themes) > 0:
		return w.focusedInTurn(w.Themes, n, n)
	case w.version() < generate.FocusedVersion || w.Nodes != 0:
		return Recipe{n}
	case n%broadOneIn == 0:
		return Recipe{n / broadOneIn} // consecutive numbers cycle through the strategies
	}
	return w.focusedInTurn(ThemesOf(w.version()), n-n/broadOneIn, n)
}

// focusedInTurn returns run n of the theme whose turn it is. The seed decides which begins, so that short sweeps differ.
func (w *Swarm) focusedInTurn(themes []string, turn, n int) Recipe {
	first := w.streamFor("theme", 0).IntN(len(themes))
	return FocusedRecipe(themes[(first+turn)%len(themes)], n)
}
