package search

import (
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/owners"
)

// This file divides the time of a directed search. Time is estimated by runCost, so the division is the same on every machine.

// runSource is a kind of run: the broad runs, the focused runs of one theme, or the runs of a built-in scenario that owns a changed file.
type runSource struct {
	name  string
	owner owners.Owner // the theme or scenario
	owned float64      // its part of the owners' time
	prior float64      // its part of the other time while nothing is known
	usual float64      // the cost of one of its runs until it has made one

	runs   int
	cost   float64   // of those runs
	gains  []float64 // by block: what they have achieved; see gainOf
	traits sourceTraits
	next   int // the number of its next recipe

	share  float64 // of the time from here on
	credit float64 // the time that it has been due, less what it has used
}

const broadRuns = "broad runs"

const (
	// The owners of the changed files have all the time until the search has spent openingCost, and then keep ownersPart, whatever it
	// learns. Harmless differences are far more common than harmful ones, so they can draw the rest to runs that never show the bug.
	openingCost, ownersPart = 3e6, 0.5

	// The parts of the other time that are divided by the priors alone, for those sources that have achieved nothing. Reach is a
	// weaker guide than a difference.
	exploringWithDifference, exploringWithout = 0.25, 0.5

	// differenceWeight is the part of the attention that the differences get, once there are any. The rest is for the other blocks.
	differenceWeight = 0.85

	// assumedGain is credited to each source for each block, so that one lucky run does not decide for good.
	assumedGain = 0.05
)

// themes returns those of the search's focused runs. A corpus has none, and they have a size of their own.
func (d *Director) themes() []string {
	switch {
	case len(d.ran) == 0 || d.o.version() < generate.FocusedVersion || d.o.Nodes != 0:
		return nil
	case len(d.o.Themes) > 0:
		return slices.Clone(d.o.Themes)
	}
	return ThemesOf(d.o.version())
}

// newSources returns the broad runs, and then the themes and the owning scenarios, which together are thought as promising as those.
// A search that is restricted to some themes has only these.
func (d *Director) newSources() (list []*runSource) {
	themes := d.themes()
	d.o.streamFor("directed/themes", 0).Shuffle(len(themes), func(i, j int) { themes[i], themes[j] = themes[j], themes[i] }) // short searches differ
	restricted := len(d.o.Themes) > 0 && len(themes) > 0
	for _, theme := range themes {
		list = append(list, &runSource{name: theme, owner: owners.Owner{Name: theme}, prior: 1, usual: runCost(5_000, 4)})
	}
	canRun := func(o owners.Owner) bool {
		return o.IsScenario && !restricted || !o.IsScenario && slices.Contains(themes, o.Name)
	}
	for _, part := range owners.Divide(d.change.ProbedFiles(), canRun) {
		if part.IsScenario {
			list = append(list, &runSource{name: part.String(), owner: part.Owner, prior: 1, usual: float64(part.TestSize().Cost.Microseconds())})
		}
		list[slices.IndexFunc(list, func(x *runSource) bool { return x.owner == part.Owner })].owned = part.Share
	}
	total := float64(len(list))
	if !restricted {
		list = slices.Insert(list, 0, &runSource{name: broadRuns, prior: max(total, 1), usual: runCost(40_000, 10)})
		total += list[0].prior
	}
	for _, x := range list {
		x.prior /= total
		x.gains = make([]float64, len(d.ran))
	}
	return list
}

func (x *runSource) meanCost() float64 {
	if x.runs == 0 {
		return x.usual
	}
	return x.cost / float64(x.runs)
}

// gainOf returns what a run has achieved for a block that it ran in some steps. A second step is worth less than a second run, whose
// circumstances differ more. But it is worth something: or a long run would lose to a short one even where both are as likely to
// show a bug in each event.
func gainOf(steps int) float64 { return math.Sqrt(float64(max(steps, 1))) }

// attention returns a weight for each block. Their sum is 1, unless no run has reached any. Differences come first, and among
// blocks of one class, those that the fewest runs have reached.
func (s *schedule) attention() (weights []float64, hasDifference bool) {
	weights = make([]float64, len(s.runs))
	var differences, others float64
	for block, runs := range s.runs {
		if runs == 0 {
			continue
		}
		weights[block] = 1 / float64(runs) / float64(runs)
		if s.differs[block] {
			differences += weights[block]
		} else {
			others += weights[block]
		}
	}
	part := differenceWeight
	switch {
	case differences == 0:
		part = 0
	case others == 0:
		part = 1
	}
	for block := range weights {
		switch {
		case weights[block] == 0:
		case s.differs[block]:
			weights[block] *= part / differences
		default:
			weights[block] *= (1 - part) / others
		}
	}
	return weights, differences > 0
}

// divide sets the shares of the sources. Of the time that the owners leave, each block gives its weight to them in proportion to what
// they have achieved for it, for their cost.
func (s *schedule) divide() {
	var hasDifference bool
	s.weights, hasDifference = s.attention()
	exploring, owned := exploringWithout, ownersPart
	switch {
	case hasDifference:
		exploring = exploringWithDifference
	case slices.Max(append(s.weights, 0)) == 0:
		exploring = 1
	}
	switch {
	case !slices.ContainsFunc(s.sources, func(x *runSource) bool { return x.owned > 0 }):
		owned = 0
	case s.spent < openingCost:
		owned = 1
	}
	for _, x := range s.sources {
		x.share = float64(owned*x.owned) + float64((1-owned)*exploring*x.prior)
	}
	rates := make([]float64, len(s.sources))
	leastPrior := s.sources[len(s.sources)-1].prior
	for block, weight := range s.weights {
		if weight == 0 {
			continue
		}
		total := 0.0
		for i, x := range s.sources {
			rates[i] = (float64(x.prior*x.gains[block]) + float64(leastPrior*assumedGain)) / (x.cost + x.usual)
			total += rates[i]
		}
		for i, x := range s.sources {
			x.share += (1 - owned) * (1 - exploring) * weight * rates[i] / total
		}
	}
}

// mostDue returns the source that has the most credit, or else the greatest share.
func (s *schedule) mostDue() (best *runSource) {
	for _, x := range s.sources {
		isBetter := best == nil || x.credit > best.credit || x.credit == best.credit && x.share > best.share
		if x.share > 0 && isBetter {
			best = x
		}
	}
	return best
}

// bill says who pays for a run, and who earns credit by it. It keeps the shares of the time when the run was chosen, so that correcting
// an estimate takes nothing from a source that had no share then.
type bill struct {
	source  *runSource
	shares  []float64 // in the order of the sources
	charged float64
}

func (s *schedule) newBill(source *runSource) bill {
	b := bill{source: source}
	for _, x := range s.sources {
		b.shares = append(b.shares, x.share)
	}
	return b
}

// charge sets the cost of a run: first an estimate, and then the result.
func (s *schedule) charge(b *bill, cost float64) {
	more := cost - b.charged
	b.charged = cost
	b.source.credit -= more
	for i, x := range s.sources {
		x.credit += float64(b.shares[i] * more)
	}
}
