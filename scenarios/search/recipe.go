package search

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
)

// Recipe identifies a run: the number that generated its scenario, followed by the numbers of its mutations. With the
// sweep's seed and scenarios it reproduces the run, independently of all others. In a focused run, the first number is
// negative and holds the theme too.
type Recipe []int

// themeSlots is the number of themes for which a recipe has room.
const themeSlots = 64

var themeNames = sync.OnceValue(func() []string { return generate.Themes(NewestGenerator) })

// Themes lists the themes of focused runs, in a fixed order.
func Themes() []string { return slices.Clone(themeNames()) }

// ThemesOf lists those that a version of the generator has.
func ThemesOf(generator int) []string {
	if generator >= NewestGenerator {
		return Themes()
	}
	return generate.Themes(generator)
}

// FirstGeneratorOf returns the first version of the generator that has a theme, which must be one of Themes.
func FirstGeneratorOf(theme string) int { return generate.FirstVersionOf(theme) }

// FocusedRecipe returns the recipe of the n-th focused run of a theme, which must be one of Themes.
func FocusedRecipe(theme string, n int) Recipe {
	i := slices.Index(themeNames(), theme)
	if i < 0 {
		panic(suggest.Unknown("theme", theme, Themes()))
	}
	return Recipe{-1 - (n*themeSlots + i)}
}

// Theme returns the theme of a focused run, or "" for any other.
func (r Recipe) Theme() string {
	if len(r) == 0 || r[0] >= 0 {
		return ""
	}
	return themeNames()[(-1-r[0])%themeSlots]
}

// Number returns the number that generated the run's scenario.
func (r Recipe) Number() int {
	if r[0] >= 0 {
		return r[0]
	}
	return (-1 - r[0]) / themeSlots
}

func (r Recipe) String() string {
	parts := make([]string, len(r))
	for i, n := range r {
		parts[i] = strconv.Itoa(n)
	}
	if r.Theme() != "" {
		parts[0] = r.Theme() + "." + strconv.Itoa(r.Number())
	}
	return strings.Join(parts, "+")
}

// ParseRecipe reads what String prints.
func ParseRecipe(text string) (Recipe, error) {
	malformed := fmt.Errorf("%q is not a recipe: write the number of a run, several as in 17+203, or a theme and a number as in map.17", text)
	theme, numbers, isFocused := strings.Cut(text, ".")
	if !isFocused {
		numbers = text
	}
	var r Recipe
	for part := range strings.SplitSeq(numbers, "+") {
		n, err := strconv.Atoi(part)
		if err != nil || n < 0 || len(r) > maxRecipe {
			return nil, malformed
		}
		r = append(r, n)
	}
	switch {
	case !isFocused:
		return r, nil
	case !slices.Contains(themeNames(), theme):
		return nil, fmt.Errorf("%q is not a recipe: %s", text, suggest.Unknown("theme", theme, Themes()))
	case r[0] >= math.MaxInt/themeSlots:
		return nil, malformed
	}
	r[0] = FocusedRecipe(theme, r[0])[0]
	return r, nil
}

// BelongsTo reports whether a sweep may have chosen the recipe for run n.
func (r Recipe) BelongsTo(n int) bool {
	switch {
	case len(r) != 1:
		return len(r) > 1 && r[len(r)-1] == n
	case r.Theme() != "":
		return r.Number() == n
	}
	isAlternativeOf := func(n int) bool { return r[0] >= n && (r[0]-n)%alternativeStride == 0 }
	return isAlternativeOf(n) || n%broadOneIn == 0 && isAlternativeOf(n/broadOneIn)
}
