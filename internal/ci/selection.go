package ci

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/priority"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Omitted is a scenario that ci left out, because this machine cannot run it.
type Omitted struct {
	Scenario string
	Why      string
	Required bool // see Options.Required
}

// choice is a scenario that this ci runs.
type choice struct {
	Source
	rank  int            // its place in the order of all scenarios
	first bool           // it covers a property that no scenario of a lower rank does
	entry priority.Entry // its cost; zero if that is not known
}

// choose selects the shard's plans and scenarios, and leaves out those that need a model that is not here. The split
// into shards depends neither on the commit nor on the machine.
func (r *runner) choose() {
	all := r.Plans
	r.Plans = nil
	for i, p := range all {
		if r.Shard.has(len(r.Scenarios) + i) {
			r.Plans = append(r.Plans, p)
		}
	}
	choices := rank(r.Scenarios, r.Own)
	surplus := r.Own && r.Shard.Index > len(choices) // it has no scenario, and sweeps over those of the others
	var models scenarios.ModelCheck
	shardOf := deal(choices, max(r.Shard.Count, 1), cmp.Or(r.Nodes, SmallNodes))
	for i, c := range choices {
		if !surplus && !r.Shard.has(shardOf[i]) {
			continue
		}
		why := models.Missing(c.Scenario)
		if scenarios.CheckExec(c.Scenario) != nil {
			why = scenarios.ErrExecNotAllowed.Error()
		}
		if why != "" {
			r.omit(c.Source, why)
			continue
		}
		r.swept = append(r.swept, c.Source)
		if !surplus {
			r.chosen = append(r.chosen, c)
		}
	}
	r.sayOmitted(r.report.Omitted)
}

// deal returns the shard, from 0, of each scenario. The most costly come first, and each goes to the shard with the least
// work so far. Scenarios whose cost is not known count as equal, and so go round by rank.
func deal(choices []choice, shards, nodes int) []int {
	costOf := func(i int) time.Duration {
		c := &choices[i]
		return cmp.Or(c.entry.CostAt(min(c.Scenario.Nodes, nodes)), time.Second)
	}
	order := byRank(choices)
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(costOf(b), costOf(a)) })
	work := make([]time.Duration, min(shards, len(choices)))
	shardOf := make([]int, len(choices))
	for _, i := range order {
		shardOf[i] = slices.Index(work, slices.Min(work))
		work[shardOf[i]] += costOf(i)
	}
	return shardOf
}

func (r *runner) omit(s Source, why string) {
	required := slices.Contains(r.Required, s.Arg)
	r.report.Omitted = append(r.report.Omitted, Omitted{Scenario: s.Scenario.Name, Why: why, Required: required})
	if required {
		r.report.Left = append(r.report.Left, s.Arg+": named, but left out")
	}
}

func (r *runner) sayOmitted(list []Omitted) {
	for _, text := range omittedTexts(list) {
		r.sayOnly("left out " + text)
	}
}

// omittedTexts returns a sentence for each reason.
func omittedTexts(list []Omitted) (texts []string) {
	var reasons []string
	names := map[string][]string{}
	for _, o := range list {
		if names[o.Why] == nil {
			reasons = append(reasons, o.Why)
		}
		names[o.Why] = append(names[o.Why], o.Scenario)
	}
	for _, why := range reasons {
		texts = append(texts, strings.Join(names[why], ", ")+": "+why)
	}
	return texts
}

// rank returns the scenarios in their own order, each with its rank. Built-in ones are ranked by the measured table. If
// a named scenario is not in that table, all are ranked by what their files hold.
func rank(list []Source, named bool) []choice {
	table := priority.BuiltIn()
	choices := make([]choice, len(list))
	measured := true
	for i, s := range list {
		at := slices.IndexFunc(table, func(e priority.Entry) bool { return e.Scenario == s.Arg })
		if at < 0 {
			choices[i] = choice{Source: s, rank: len(table) + i}
			measured = false
			continue
		}
		choices[i] = choice{Source: s, rank: at, first: len(table[at].Properties) > 0, entry: table[at]}
	}
	if named && !measured {
		rankBySubjects(choices)
	}
	order := byRank(choices)
	for place, i := range order {
		choices[i].rank = place
	}
	return choices
}

// rankBySubjects ranks scenarios that have never been measured. Their subjects stand in for their properties.
func rankBySubjects(choices []choice) {
	entries := make([]priority.Entry, len(choices))
	for i := range choices {
		entries[i] = priority.Entry{Scenario: strconv.Itoa(i), Cost: time.Second, Properties: subjects(&choices[i].Source)}
	}
	for place, e := range priority.Order(entries) {
		i := slices.IndexFunc(entries, func(other priority.Entry) bool { return other.Scenario == e.Scenario })
		choices[i].rank = place
		choices[i].first = len(e.Properties) > 0
	}
}

// subjects lists what gives the checkers of a run their cases: its kinds of workloads, faults, Byzantine strategies and
// requests. Each assertion is a property of its own.
func subjects(src *Source) (list []string) {
	s := &src.Scenario
	for _, w := range s.Work {
		list = append(list, "work "+w.Kind())
	}
	for _, f := range s.Faults {
		list = append(list, "fault "+f.Kind())
	}
	for _, g := range s.Groups {
		if g.Liar != nil {
			list = append(list, "strategy "+g.Liar.Kind())
		}
	}
	for _, step := range s.Steps {
		list = append(list, "request "+step.Do)
	}
	for i := range s.Assert {
		list = append(list, src.Arg+" assertion "+strconv.Itoa(i))
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// byRank returns the indices of the choices, the lowest rank first.
func byRank(choices []choice) []int {
	order := inOrder(len(choices))
	slices.SortStableFunc(order, func(a, b int) int { return choices[a].rank - choices[b].rank })
	return order
}

func inOrder(n int) []int {
	order := make([]int, n)
	for i := range order {
		order[i] = i
	}
	return order
}

// runOrder returns the indices of the choices in the order in which they run. Those that cover all properties between
// them come first. The rest start at another one on each commit, so that a short budget does not always skip the same.
func runOrder(choices []choice, seed uint64) []int {
	first := slices.DeleteFunc(byRank(choices), func(i int) bool { return !choices[i].first })
	rest := slices.DeleteFunc(inOrder(len(choices)), func(i int) bool { return choices[i].first })
	start := int(seed % uint64(max(len(rest), 1)))
	return slices.Concat(first, rest[start:], rest[:start])
}
