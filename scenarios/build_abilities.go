package scenarios

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// declaration is what the client of one script may do.
type declaration struct {
	abilities   workload.Abilities
	ofExtension bool
}

// addAbilities tells the checkers what the plan's clients may do. The rest of the ground truth must be complete.
func (b *builder) addAbilities(plan *sim.Plan) {
	var builtIn, all workload.Abilities
	for _, s := range plan.Scripts {
		d := b.declarationOf(s)
		b.declarations = append(b.declarations, d)
		all |= d.abilities
		if !d.ofExtension {
			builtIn |= d.abilities
		}
	}
	setAbilities(b.truth, builtIn)
	if all == builtIn {
		return
	}
	before := checkerNames(b.truth)
	setAbilities(b.truth, all)
	b.addedCheckers = slices.DeleteFunc(checkerNames(b.truth), func(name string) bool { return slices.Contains(before, name) })
}

func (b *builder) declarationOf(s sim.Script) declaration {
	switch {
	case s.Kind == script.StepKind:
		step, _ := script.ParseStep(s) // a malformed one is reported when its client is made
		return declaration{abilities: workload.AbilitiesFor(step.Do, slices.Sorted(maps.Keys(step.With))...)}
	case script.Owns(s.Kind), isProbe(s): // they only sign in and read
		return declaration{abilities: workload.BasicRequests}
	}
	for _, kind := range b.scenario.Extensions().Workloads {
		w := kind.NewSpec()
		if w.Kind() != s.Kind {
			continue
		}
		if declarer, declares := w.(workload.Declarer); declares {
			return declaration{abilities: declarer.Abilities(s), ofExtension: true}
		}
		return declaration{abilities: workload.AllAbilities, ofExtension: true}
	}
	return declaration{abilities: workload.AbilitiesOf(s)}
}

func setAbilities(t *checkers.Truth, may workload.Abilities) {
	t.UsesRooms = may.Has(workload.CreateRooms)
	t.UsesCourses = may.Has(workload.AnswerAssignments)
	t.EditsDocuments = may.Has(workload.EditDocuments)
	t.AsksForErasure = may.Has(workload.EraseText)
	t.Rollout.UpgradesCharters = may.Has(workload.UpgradeSpaces)
	t.NoPrivateTasks = !may.Has(workload.UsePrivateTasks) && !may.Has(workload.RunAgents)
	if t.Agents == nil && may.Has(workload.RunAgents) {
		t.Agents = runner.Agents()
	}
}

func checkerNames(t *checkers.Truth) (names []string) {
	for _, c := range checkers.All(t) {
		names = append(names, c.Name())
	}
	return names
}
