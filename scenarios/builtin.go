package scenarios

import (
	"embed"
	"io/fs"
	"iter"
	"path"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/catalog"
)

// The pattern leaves out what could not be embedded, such as an editor's lock files.
//
//go:embed builtin/topics.yaml builtin/*/[^._]*.yaml
var builtinFiles embed.FS

var builtins = sync.OnceValue(func() *catalog.Catalog {
	files, _ := fs.Sub(builtinFiles, "builtin") // it fails only for an invalid name
	return catalog.Open(files)
})

// All returns every built-in scenario. The caller may modify them.
func All() []Scenario { return scenariosOf(Names()) }

// Topics yields the title and the built-in scenarios of each topic, in the order of `lgos-sim list`.
func Topics() iter.Seq2[string, []Scenario] {
	return func(yield func(string, []Scenario) bool) {
		for _, topic := range builtins().Topics {
			if !yield(topic.Title, scenariosOf(topic.Scenarios)) {
				return
			}
		}
	}
}

// Names returns the names of the scenarios of All.
func Names() []string { return builtins().Names() }

// Summary is what `lgos-sim list` shows of a built-in scenario.
type Summary struct{ Topic, Name, About string }

// Summaries returns those of all built-in scenarios, in the order of Topics. It is much faster than reading the scenarios.
func Summaries() (all []Summary) {
	for _, topic := range builtins().Topics {
		for _, name := range topic.Scenarios {
			e, _ := builtins().Find(name)
			all = append(all, Summary{topic.Title, name, e.About()})
		}
	}
	return all
}

func scenariosOf(names []string) []Scenario {
	all := make([]Scenario, len(names))
	for i, name := range names {
		all[i], _ = Find(name)
	}
	return all
}

// Find returns the built-in scenario with the given name.
func Find(name string) (Scenario, bool) {
	e, ok := builtins().Find(name)
	if !ok {
		return Scenario{}, false
	}
	return e.Read(), true
}

// FileOf returns the path in the repository of the named built-in scenario, or "" if there is none or it is generated.
func FileOf(name string) string {
	e, _ := builtins().Find(name)
	if e.File == "" {
		return ""
	}
	return path.Join("scenarios", "builtin", e.File)
}

// Portable reports whether the named scenario also passes with --set kernel=2, because it needs no later protocol.
func Portable(name string) bool {
	e, _ := builtins().Find(name)
	return e.Portable
}

// NeedsModel reports whether the named scenario runs a pretrained model.
func NeedsModel(name string) bool {
	e, _ := builtins().Find(name)
	return e.Model
}

// RuledOut returns why a loop over all scenarios should leave out the named one, or "": it needs a pretrained model, and
// this build has no ONNX Runtime or GPU=off is set. Whatever else is missing makes Run return an error.
func RuledOut(name string) string {
	if why := models.RuledOut(); why != "" && NeedsModel(name) {
		return "a pretrained model is needed, and " + why
	}
	return ""
}

// SteadyGossip returns the scenario on which broadcast strategies are compared.
func SteadyGossip() Scenario {
	s, _ := Find("steady-gossip")
	return s
}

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
