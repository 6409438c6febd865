package search

import (
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// Generating a scenario costs about a thousandth of running it. So a directed search learns which keys and names the runs have that
// reach a block, generates several scenarios, and runs the one that is most like them.

// The numbers of scenarios from which such a run is chosen. More would make the broad runs too much alike, and take a noticeable part
// of the time of a focused one.
const broadAlternatives, focusedAlternatives = 16, 8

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

// sourceTraits is what a search has learned about the runs of one source. Even those of a theme differ in what a change may need: a
// Byzantine strategy, a sealed space or old hosts. Nearly all may set off a probe, so each counts by how much it has achieved.
type sourceTraits struct {
	runs    int
	byTrait map[string]int             // the runs that have it
	gains   map[int]map[string]float64 // by block and trait: the sum of their gains
}

func (t *sourceTraits) learn(traits []string, reached []probed.Reach) {
	if t.runs == 0 {
		t.byTrait, t.gains = map[string]int{}, map[int]map[string]float64{}
	}
	t.runs++
	for _, trait := range traits {
		t.byTrait[trait]++
	}
	for _, r := range reached {
		if t.gains[r.Block] == nil {
			t.gains[r.Block] = map[string]float64{}
		}
		gains, gain := t.gains[r.Block], gainOf(r.Steps)
		for _, trait := range traits {
			gains[trait] += gain
		}
	}
}

// profile has a weight for each trait whose runs have more than their share of the gains for a block.
type profile map[string]float64

// profileFor returns the profile of a block, for which all runs together have gained total.
func (t *sourceTraits) profileFor(block int, total float64) profile {
	p := profile{}
	for trait, gain := range t.gains[block] {
		lead := gain/total - float64(t.byTrait[trait])/float64(t.runs)
		if lead > 0 {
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
