package bench

import (
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Warnings returns one for each option that falls short, without running any case.
func (o GossipOptions) Warnings() []string {
	return slices.Concat(o.degreeWarnings(), o.settingWarnings(), o.publishedWarnings())
}

func (o *GossipOptions) degreeWarnings() []string {
	if o.hasFixedTopology() && slices.ContainsFunc(o.Degrees, func(d int) bool { return d != 0 }) {
		return []string{"--degree has no effect: the topology fixes a node's neighbours"}
	}
	return nil
}

// settingWarnings returns one for each value of Set that falls short in some case. It returns none for options that Gossip refuses.
func (o GossipOptions) settingWarnings() (warnings []string) {
	given := o.Set // without what a curve adds
	if len(given) == 0 {
		return nil
	}
	o, err := o.withScenario()
	if err == nil {
		o, err = o.withCurve()
	}
	if err != nil {
		return nil
	}
	for _, c := range o.cases() {
		for _, x := range o.ignoredIn(c, given) {
			x.Key += "=" + c.value(x.Key)
			warnings = appendNew(warnings, x.String())
		}
	}
	return warnings
}

// ignoredIn returns the given keys that fall short in a case, which has a degree only if the user chose it.
func (o *GossipOptions) ignoredIn(c GossipCase, given map[string][]string) []scenarios.IgnoredSetting {
	s, set, err := o.run(c, o.Seed)
	if err != nil {
		return nil
	}
	maps.DeleteFunc(set.Set, func(key, _ string) bool { return given[key] == nil }) // s has them all already
	if c.Degree == 0 && o.takesDegreeOfAnother(c) {
		delete(set.Set, "fanout") // it acts through that strategy, whose case is checked too
	}
	ignored := scenarios.IgnoredSettings(s, set)
	for i, x := range ignored {
		if c.Degree != 0 {
			ignored[i].Why = strings.Replace(x.Why, "node.membership.active", "--degree", 1)
		}
	}
	return ignored
}

// takesDegreeOfAnother reports whether a case without a degree gets that of another strategy.
func (o *GossipOptions) takesDegreeOfAnother(c GossipCase) bool {
	common, err := o.degree(c)
	own, ownErr := o.defaultDegree(c)
	return err == nil && ownErr == nil && common != own
}

// Warnings returns those about what was measured: loads that were not reached, and cases with equal results.
// A search for the limit has none, since it overloads on purpose, and tries rates that hardly differ.
func (t GossipTable) Warnings() []string {
	if t.Objective != nil {
		return nil
	}
	return append(t.loadWarnings(), t.equalityWarnings()...)
}

// equalityWarnings returns one for each set of cases that have different names and equal results. It goes by what was measured,
// so it also covers the settings of which GossipOptions.Warnings cannot know that they change nothing.
func (t GossipTable) equalityWarnings() (warnings []string) {
	for _, cases := range groupBy(t.Cases, t.cellsOf) {
		var names [][]string
		for _, c := range cases {
			names = append(names, c.words())
		}
		shared := sharedWords(names)
		var own []string
		for _, words := range names {
			own = appendNew(own, strings.Join(without(words, shared), ", "))
		}
		if len(own) < 2 {
			continue
		}
		warning := "equal results for " + strings.Join(own, " | ")
		if len(shared) > 0 {
			warning += " (with " + strings.Join(shared, ", ") + ")"
		}
		warnings = append(warnings, warning+": the difference between them changed no metric that is shown")
	}
	return warnings
}

// cellsOf returns all that the text shows of a case's results.
func (t GossipTable) cellsOf(c GossipSummary) string {
	var names, cells []string
	for _, e := range t.shownMetrics() {
		names = append(names, e.Name)
	}
	if t.Curve != "" && !t.AllMetrics {
		names = curveMetrics()
	}
	for _, name := range names {
		cells = append(cells, c.Figure(name).text(c.Runs))
	}
	return strings.Join(cells, "\n")
}

// warningsText formats the warnings for the end of the table.
func (t GossipTable) warningsText() string {
	var b strings.Builder
	for _, warning := range t.Warnings() {
		b.WriteString(results.Row("warning: ", warning))
	}
	return b.String()
}
