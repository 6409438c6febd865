package scenarios

import (
	"iter"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/catalog"
)

// All returns every built-in scenario. The caller may modify them.
func All() []Scenario { return scenariosOf(catalog.All()) }

// Topics yields the title and the built-in scenarios of each topic, in the order of `lgos-sim list`.
func Topics() iter.Seq2[string, []Scenario] {
	return func(yield func(string, []Scenario) bool) {
		for _, topic := range catalog.Topics() {
			if !yield(topic.Title, scenariosOf(topic.Entries)) {
				return
			}
		}
	}
}

func scenariosOf(entries []catalog.Entry) []Scenario {
	all := make([]Scenario, len(entries))
	for i, e := range entries {
		all[i] = e.Scenario
	}
	return all
}

// Find returns the built-in scenario with the given name.
func Find(name string) (Scenario, bool) {
	e, ok := catalog.Find(name)
	return e.Scenario, ok
}

// Portable reports whether the named scenario also passes with --set kernel=2, because it needs no later protocol.
func Portable(name string) bool {
	e, _ := catalog.Find(name)
	return e.Portable
}

// RuledOut returns why a loop over all scenarios should leave out the named one, or "": it needs a pretrained model, and
// this build has no ONNX Runtime or GPU=off is set. Whatever else is missing makes Run return an error.
func RuledOut(name string) string {
	if why := models.RuledOut(); why != "" {
		if e, _ := catalog.Find(name); e.Model {
			return "a pretrained model is needed, and " + why
		}
	}
	return ""
}

// SteadyGossip returns the scenario on which broadcast strategies are compared.
func SteadyGossip() Scenario { return catalog.SteadyGossip() }

// MassFailure returns a scenario in which a share of the hosts fails at one instant while the others keep broadcasting.
func MassFailure(share float64) Scenario { return catalog.MassFailure(share) }

// PaperFailure returns MassFailure under the assumptions of the HyParView paper.
func PaperFailure(share float64) Scenario { return catalog.PaperFailure(share) }

// Dice is the source of choices for random scenarios. Its one method, Int(what, least, most), includes both bounds.
type Dice = catalog.Dice

// Draw generates a random scenario that is expected to pass.
func Draw(d Dice) Scenario { return catalog.Draw(d) }

// DrawNetwork generates a random network.
func DrawNetwork(d Dice) Network { return catalog.DrawNetwork(d) }

// DrawLiars adds at most one group of Byzantine nodes, with a random strategy, to s.
func DrawLiars(d Dice, s *Scenario) { catalog.DrawLiars(d, s) }

// DrawFault generates one random fault whose window ends before calm, the start of the quiescent period.
func DrawFault(d Dice, calm time.Duration) Fault { return catalog.DrawFault(d, calm) }
