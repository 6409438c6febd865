package search

import (
	"math"
	"slices"
)

// This file divides the time of a directed search. Time is estimated by runCost, so the division is the same on every machine.

// runSource is a kind of run: the focused runs of one theme, the broad runs, or the variations.
type runSource struct {
	name  string
	theme bool
	prior float64 // its part of the new runs' time while nothing is known
	usual float64 // the cost of one of its runs until it has made one

	runs  int
	cost  float64   // of those runs
	gains []float64 // by block: what they have achieved; see gainOf
	next  int       // the number of its next recipe

	traits themeTraits // only of a theme

	share  float64 // of the time from here on
	credit float64 // the time that it has been due, less what it has used
}

// The names of the sources that are no themes.
const (
	broadRuns  = "broad runs"
	variations = "variations"
)

const (
	// The parts of the new runs' time that are divided by the priors alone, for those sources that have achieved nothing. Reach is a
	// weaker guide than a difference.
	exploringWithDifference, exploringWithout = 0.25, 0.5

	// The part of all time for variations, once a run has made a difference.
	varyingWithDifference = 0.2

	// differenceWeight is the part of the attention that the differences get, once there are any. The rest is for the other blocks.
	differenceWeight = 0.85

	// assumedGain is credited to each source for each block, so that one lucky run does not decide for good.
	assumedGain = 0.05
)

// newSources returns the broad runs, and then some themes, which together are thought as promising as those.
func newSources(themes []string, blocks int) []*runSource {
	broad, focused := runCost(40_000, 10), runCost(5_000, 4)
	list := []*runSource{{name: broadRuns, prior: 1, usual: broad, gains: make([]float64, blocks)}}
	for _, theme := range themes {
		list[0].prior = 0.5
		list = append(list, &runSource{name: theme, theme: true, prior: 0.5 / float64(len(themes)), usual: focused, gains: make([]float64, blocks)})
	}
	return list
}

// withoutBroadRuns returns the themes among some sources, for a search that was restricted to them.
func withoutBroadRuns(sources []*runSource) []*runSource {
	for _, x := range sources[1:] {
		x.prior /= 1 - sources[0].prior
	}
	return sources[1:]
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

// divide sets the shares of the sources. Each block gives its weight to them in proportion to what they have achieved for it, for their cost.
func (s *schedule) divide() {
	var hasDifference bool
	s.weights, hasDifference = s.attention()
	exploring, varying := exploringWithout, 0.0
	if hasDifference {
		exploring, varying = exploringWithDifference, varyingWithDifference
	}
	if slices.Max(append(s.weights, 0)) == 0 {
		exploring = 1
	}
	if !slices.ContainsFunc(s.subjects, func(list []*subject) bool { return len(list) > 0 }) {
		varying = 0
	}
	s.varied.share = varying
	for _, x := range s.sources {
		x.share = (1 - varying) * exploring * x.prior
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
			x.share += (1 - varying) * (1 - exploring) * weight * rates[i] / total
		}
	}
}

// mostDue returns the source that has the most credit.
func (s *schedule) mostDue() *runSource {
	best := s.sources[0]
	for _, x := range s.allSources() {
		if x.share > 0 && x.credit > best.credit {
			best = x
		}
	}
	return best
}

func (s *schedule) allSources() []*runSource { return append(slices.Clip(s.sources), s.varied) }

// bill says who pays for a run, and who earns credit by it. It keeps the shares of the time when the run was chosen, so that correcting
// an estimate takes nothing from a source that had no share then.
type bill struct {
	source  *runSource
	shares  []float64 // in the order of allSources
	charged float64
}

func (s *schedule) newBill(source *runSource) bill {
	b := bill{source: source}
	for _, x := range s.allSources() {
		b.shares = append(b.shares, x.share)
	}
	return b
}

// charge sets the cost of a run: first an estimate, and then the result.
func (s *schedule) charge(b *bill, cost float64) {
	more := cost - b.charged
	b.charged = cost
	b.source.credit -= more
	for i, x := range s.allSources() {
		x.credit += float64(b.shares[i] * more)
	}
}
