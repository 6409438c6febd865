package search

import (
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Generating a scenario costs about a thousandth of running it. So a directed search learns which keys and names the runs have that
// reach a block, generates several scenarios, and runs the one that is most like them.

// similarAlternatives is the number of scenarios from which such a run is chosen. More would make the runs too much alike.
const similarAlternatives = 16

// traitsOf returns the keys that a scenario sets, with the value of each that is a name, sorted.
func traitsOf(s *scenarios.Scenario) []string {
	traits := appendTraits(nil, "", reflect.ValueOf(s))
	slices.Sort(traits)
	return slices.Compact(traits)
}

func appendTraits(traits []string, key string, v reflect.Value) []string {
	if v.IsZero() {
		return traits
	}
	switch v.Kind() {
	case reflect.Interface:
		key += " " + v.Elem().Type().String()
		return appendTraits(append(traits, key), key, v.Elem())
	case reflect.Pointer:
		return appendTraits(append(traits, key), key, v.Elem())
	case reflect.Slice:
		for i := range v.Len() {
			traits = appendTraits(traits, key, v.Index(i))
		}
		return traits
	case reflect.Struct:
		for i := range v.NumField() {
			if field := v.Type().Field(i); field.IsExported() {
				traits = appendTraits(traits, key+"."+field.Name, v.Field(i))
			}
		}
		return traits
	case reflect.String, reflect.Uint8: // the latter are releases and versions
		return append(traits, fmt.Sprintf("%s=%v", key, v))
	}
	return append(traits, key)
}

// traitCounts says how many of some runs have each trait.
type traitCounts struct {
	runs    int
	byTrait map[string]int
}

func (c *traitCounts) add(traits []string) {
	if c.byTrait == nil {
		c.byTrait = map[string]int{}
	}
	c.runs++
	for _, trait := range traits {
		c.byTrait[trait]++
	}
}

// profile has a weight for each trait that is more common in the runs that reach a block than in the others.
type profile map[string]float64

// profileOf compares the runs that have reached a block with all runs. It is empty if all or none have.
func profileOf(reaching, all traitCounts) profile {
	others := all.runs - reaching.runs
	if others == 0 {
		return nil
	}
	p := profile{}
	for trait, count := range reaching.byTrait {
		inReaching := float64(count) / float64(reaching.runs)
		inOthers := float64(all.byTrait[trait]-count) / float64(others)
		if lead := inReaching - inOthers; lead > 0 {
			p[trait] = lead * lead * lead * lead // one trait that a block needs outweighs many that it has by chance
		}
	}
	return p
}

// similarity scores a scenario's traits. The divisor keeps a large scenario from winning by its size alone.
func (p profile) similarity(traits []string) float64 {
	sum := 0.0
	for _, trait := range traits {
		sum += p[trait]
	}
	return sum / math.Sqrt(float64(len(traits)))
}

// alternativesOf returns the recipes that may take the place of a broad run, beginning with its own.
func alternativesOf(n int) (alternatives []Recipe) {
	for k := range similarAlternatives {
		alternatives = append(alternatives, Recipe{n + k*alternativeStride})
	}
	return alternatives
}

// mostSimilar returns the recipe that fits a profile best, or else the first.
func (w *Swarm) mostSimilar(alternatives []Recipe, p profile) Recipe {
	best, bestScore := alternatives[0], 0.0
	if len(alternatives) == 1 {
		return best
	}
	for _, r := range alternatives {
		s, _, _, err := w.make(r)
		if err != nil {
			continue
		}
		if score := p.similarity(traitsOf(&s)); score > bestScore {
			best, bestScore = r, score
		}
	}
	return best
}
