package generate

import (
	"fmt"
	"reflect"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// From version 3 on, consecutive runs cycle through the variants of all strategies. Left to chance, the rarest variant is in
// one run of 900.

// Of every Turns consecutive runs, the first byzantineTurns have a strategy.
const Turns, byzantineTurns = 5, 2

const turnChoice = "turn"

// InTurn is dice for a run with a given place in the cycle. Other dice choose a place at random.
type InTurn struct {
	needs.Dice
	Turn int
}

// Int implements needs.Dice.
func (d InTurn) Int(what string, least, most int) int {
	if what == turnChoice {
		return d.Turn
	}
	return d.Dice.Int(what, least, most)
}

// variant is one way in which a strategy acts.
type variant struct {
	kind    string
	shape   string // see strategyShape
	actions []string
}

// strategyShape describes the draft's strategy without its quantities: the attackers' role, and which fields are set.
func (x *draft) strategyShape() string {
	shape := x.Attackers.Role
	fields := reflect.ValueOf(x.strategy).Elem()
	for i := range fields.NumField() {
		field := fields.Field(i)
		if field.Kind() == reflect.String {
			shape += " " + field.String()
		} else {
			shape += fmt.Sprint(" ", !field.IsZero())
		}
	}
	return shape
}

// maxVariantDraws is how often a strategy chooses its fields in the search for its variants, or for one of them.
const maxVariantDraws = 400

func variantsOf(kind string, version int) (all []variant) {
	d := Stream{sim.Seed(1).Stream("variants/" + kind)}
	for range maxVariantDraws {
		x := newDraft(d, version)
		x.addStrategy(kind)
		shape := x.strategyShape()
		if !slices.ContainsFunc(all, func(v variant) bool { return v.shape == shape }) {
			all = append(all, variant{kind, shape, x.strategy.Lies()})
		}
	}
	return all
}

// variantCycles holds the cycle of each version.
var variantCycles = map[int]func() []variant{
	3: sync.OnceValue(func() []variant { return newVariantCycle(3) }),
	4: sync.OnceValue(func() []variant { return newVariantCycle(4) }),
	5: sync.OnceValue(func() []variant { return newVariantCycle(5) }),
	6: sync.OnceValue(func() []variant { return newVariantCycle(6) }),
	7: sync.OnceValue(func() []variant { return newVariantCycle(7) }),
}

// newVariantCycle lists every variant at least once, and every strategy at least twice as often as its weight.
func newVariantCycle(version int) (cycle []variant) {
	for _, kind := range strategyKindsOf(version) {
		variants := variantsOf(kind, version)
		for i := range max(len(variants), 2*weightOf(byzantine.NewSpec(kind))) {
			cycle = append(cycle, variants[i%len(variants)])
		}
	}
	sim.Seed(1).Stream("cycle").Shuffle(len(cycle), reflect.Swapper(cycle))
	return cycle
}

// Actions lists the Byzantine actions of all variants of a version from 3 on, sorted.
func Actions(version int) (actions []string) {
	for _, v := range variantCycles[version]() {
		actions = append(actions, v.actions...)
	}
	slices.Sort(actions)
	return slices.Compact(actions)
}

// addStrategyInTurn adds the variant whose turn it is, if any. It comes first in a draft, so that nothing can conflict with it.
func (x *draft) addStrategyInTurn() {
	cycle := variantCycles[x.Version]()
	turn := x.Int(turnChoice, 0, Turns*len(cycle)-1)
	if turn%Turns >= byzantineTurns {
		return
	}
	v := cycle[(turn/Turns*byzantineTurns+turn%Turns)%len(cycle)]
	for range maxVariantDraws {
		with := x.clone()
		with.addStrategy(v.kind)
		if with.strategyShape() == v.shape && x.try(func(x *draft) { *x = *with }) {
			return
		}
	}
}
