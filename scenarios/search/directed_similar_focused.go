package search

// The runs of one theme still differ in what a change may need: a Byzantine strategy, a sealed space, old hosts or a pattern. So
// the search learns traits within each theme too. Nearly all its runs may set off a probe, so each counts by how much it has achieved.

// focusedAlternatives is the number of scenarios from which a similar focused run is chosen. These runs are short, so generating more
// would take a noticeable part of their time.
const focusedAlternatives = 8

// traitGains sums the gains of some runs, in all and for each trait.
type traitGains struct {
	total   float64
	byTrait map[string]float64
}

// themeTraits is what a search has learned about the runs of a theme.
type themeTraits struct {
	all   traitCounts
	gains map[int]*traitGains // by block
}

func (t *themeTraits) learn(x *subject) {
	t.all.add(x.traits)
	if t.gains == nil {
		t.gains = map[int]*traitGains{}
	}
	for _, r := range x.reached {
		g := t.gains[r.Block]
		if g == nil {
			g = &traitGains{byTrait: map[string]float64{}}
			t.gains[r.Block] = g
		}
		gain := gainOf(r.Steps)
		g.total += gain
		for _, trait := range x.traits {
			g.byTrait[trait] += gain
		}
	}
}

// profileFor weighs the traits whose runs have more than their share of the gains for a block. It is empty if the theme has none.
func (t *themeTraits) profileFor(block int) profile {
	g := t.gains[block]
	if g == nil {
		return nil
	}
	p := profile{}
	for trait, gain := range g.byTrait {
		lead := gain/g.total - float64(t.all.byTrait[trait])/float64(t.all.runs)
		if lead > 0 {
			p[trait] = lead * lead * lead * lead // as in profileOf
		}
	}
	return p
}

// focused returns a new run of a theme. Two in three resemble those of its runs that have achieved most for some block.
func (s *schedule) focused(dice stream, source *runSource) *directedTrial {
	var like profile
	block, found := pickByWeight(dice.Rand, len(s.weights), func(block int) float64 { return s.weights[block] * min(source.gains[block], 1) })
	if found && dice.IntN(3) > 0 {
		like = source.traits.profileFor(block)
	}
	count := 1
	if len(like) > 0 {
		count = focusedAlternatives
	}
	var alternatives []Recipe
	for range count {
		alternatives = append(alternatives, FocusedRecipe(source.name, source.next))
		source.next++
	}
	return s.generate(s.ownSweep(), s.swarm.mostSimilar(alternatives, like))
}
