package ci

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// suites returns a JUnit suite for each plan and scenario, and one each for the rounds, the directed search, the comparison and the sweep.
// A scenario that was left out is a skipped case unless it is required, and an error that ended ci is a case of its own.
//
// CI services track a test by its suite, class and name, so none of these depends on the commit. Seeds, replay commands and
// the earlier build's name go into properties and bodies.
func (r *Report) suites() (all []results.Suite) {
	for i := range r.Plans {
		run := &r.Plans[i]
		all = append(all, run.suite(run.File, "lgos-sim.plans."+run.Scenario))
	}
	seen := map[string]int{}
	for i := range r.Scenarios {
		name := r.Scenarios[i].Scenario
		if seen[name]++; seen[name] > 1 { // two files may give their scenarios the same name
			name = fmt.Sprintf("%s-%d", name, seen[name])
		}
		all = append(all, r.Scenarios[i].suite(name, "lgos-sim."+name))
	}
	for _, o := range r.Omitted {
		c := results.Case{Class: "lgos-sim." + o.Scenario, Name: "run", Outcome: results.Unknown, Why: o.Why}
		if !o.Required {
			c.Known = "left out: " + o.Why
		}
		all = append(all, results.Suite{Name: o.Scenario, Cases: []results.Case{c}})
	}
	if len(r.Rounds) > 0 {
		all = append(all, r.searchSuite("rounds", roundsPhase, results.Case{Outcome: results.Pass, Why: phaseText(r.Rounds)}))
	}
	all = append(all, r.directedSuites()...)
	if c := &r.Compared; c.With != "" {
		why := c.String()
		for _, f := range c.Changes {
			why += "\n\n" + f.Text()
		}
		all = append(all, results.Suite{
			Name: search.Behaviour, Properties: []results.Setting{{Name: "compared-with", Value: c.With}},
			Cases: []results.Case{{Class: "lgos-sim." + search.Behaviour, Name: r.Shard.qualify("compared with an earlier build"), Outcome: results.Pass, Why: why}},
		})
	}
	all = append(all, r.performance.suites(r.Shard)...)
	if r.Swept {
		all = append(all, r.searchSuite("sweep", sweepPhase, results.Case{Took: results.Seconds(r.Sweep.Wall), Outcome: r.sweepOutcome(), Why: r.SweepText()}))
	}
	if len(r.Older) > 0 {
		all = append(all, r.olderSuite())
	}
	for _, entry := range r.Left {
		why, ok := strings.CutPrefix(entry, "the sweep: ")
		if ok && !r.Swept {
			all = append(all, r.searchSuite("sweep", sweepPhase, results.Case{Outcome: results.Unknown, Why: why}))
		}
	}
	if r.Error != "" {
		all = append(all, r.ownSuite(results.Unknown, r.Error))
	}
	if outcome := r.Outcome(); outcome != results.Pass && !shows(all, outcome) {
		all = append(all, r.ownSuite(outcome, r.otherReasons()))
	}
	for i := range all {
		all[i].Properties = append(all[i].Properties, r.remarkProperties()...)
	}
	return all
}

// ownSuite returns the case of ci itself.
func (r *Report) ownSuite(o results.Outcome, text string) results.Suite {
	why, _, _ := strings.Cut(text, "\n")
	c := results.Case{Class: "lgos-sim.ci", Name: r.Shard.qualify("ci"), Outcome: o, Why: why, Text: text + "\n"}
	return results.Suite{Name: c.Name, Cases: []results.Case{c}}
}

// shows reports whether a case that is not skipped has the outcome.
func shows(all []results.Suite, o results.Outcome) bool {
	return slices.ContainsFunc(all, func(s results.Suite) bool {
		return slices.ContainsFunc(s.Cases, func(c results.Case) bool { return c.Outcome == o && c.Known == "" })
	})
}

// otherReasons lists what can decide the outcome without belonging to a case.
func (r *Report) otherReasons() string {
	var reasons []string
	if r.Untold > 0 {
		reasons = append(reasons, plural.Count(r.Untold, "more distinct failure"))
	}
	if r.Interrupted {
		reasons = append(reasons, cutInterrupted)
	}
	if len(r.Left) > 0 {
		reasons = append(reasons, r.unfinished())
	}
	return strings.Join(reasons, "; ")
}

// skipLeftOut shows what a varied run did not check: it marks the steps and the assertions as skipped if none of them
// counted, and adds a skipped case for each assertion that was left out.
func (run *Trial) skipLeftOut(cases []results.Case, class string) []results.Case {
	if run.leftOut.Runs == 0 || run.Record == nil {
		return cases
	}
	why := run.variedText()
	for i, c := range cases {
		v, _ := run.Record.Verdict(c.Name)
		waived := v.Outcome == results.Vacuous && c.Outcome == results.Pass
		if waived && slices.Contains(results.ScriptCheckers(), c.Name) {
			cases[i].Outcome, cases[i].Known = results.Vacuous, why
		}
	}
	for _, a := range run.source.Scenario.NamedAssertions() {
		if !a.Invariant {
			name := results.AssertionsChecker + "/" + a.Name
			cases = append(cases, results.Case{Class: class, Name: name, Outcome: results.Vacuous, Known: why})
		}
	}
	return cases
}

// suite returns a case for each checker of the run, and the case "run". A run that left no record has only the latter.
func (run *Trial) suite(name, class string) results.Suite {
	s := results.Suite{Properties: []results.Setting{{Name: "seed", Value: fmt.Sprint(run.Seed)}}}
	grades := []results.Grade{{Name: "run", Outcome: run.Outcome, Why: run.Why}}
	if run.Record != nil {
		s, grades = results.SuiteOf(run.Record), run.Record.Grades()
	}
	s.Name, s.Cases = name, nil
	// The record's own command finds neither a plan nor a scenario file.
	s.Properties = slices.DeleteFunc(s.Properties, func(p results.Setting) bool { return p.Name == "replay" })
	repeat := fmt.Sprintf("\nseed: %d\n", run.Seed)
	if run.Line != "" {
		s.Properties = append(s.Properties, results.Setting{Name: "replay", Value: run.Line})
		repeat += "replay: " + run.Line + "\n"
	}
	for _, g := range grades {
		c := results.Case{Class: class, Name: g.Name, Outcome: g.Outcome, Why: g.Why, Text: g.Why + repeat, Known: run.Known[g.Name]}
		if g.Excused {
			c.Outcome, c.Known = results.Vacuous, g.Why
		}
		if g.Name == "run" {
			c.Took = s.Took
			if run.Record != nil {
				for _, w := range run.Record.ScriptWarnings() {
					c.Text += "warning: " + w + "\n"
				}
			}
			if c.Known == "" && run.Excused() { // a failure that no checker owns
				c.Known = strings.Join(sortedValues(run.Known), "; ")
			}
		}
		if run.older && c.Outcome != results.Pass && c.Known == "" {
			c.Known = "the base fails too: " + run.Why
		}
		if run.Find != nil && c.Outcome != results.Pass && c.Known == "" {
			c.Text += "\n" + run.Find.Text()
		}
		s.Cases = append(s.Cases, c)
	}
	s.Cases = run.skipLeftOut(s.Cases, class)
	return s
}

// searchSuite returns a single case for a phase whose runs differ from commit to commit. The case fails with all that the
// phase found.
func (r *Report) searchSuite(name, phase string, c results.Case) results.Suite {
	c.Class, c.Name, c.Text = "lgos-sim."+name, r.Shard.qualify(name), c.Why+"\n"
	finds := slices.DeleteFunc(slices.Clone(r.Finds), func(f *Find) bool { return f.Phase != phase })
	for _, f := range finds {
		c.Outcome = results.Worse(c.Outcome, f.Outcome)
		c.Text += "\n" + f.Text()
	}
	if len(finds) > 0 {
		c.Why = finds[0].reason()
	}
	if len(finds) > 1 {
		c.Why += "; and " + plural.Count(len(finds)-1, "other failure")
	}
	return results.Suite{Name: c.Name, Took: c.Took, Properties: []results.Setting{{Name: "seed", Value: fmt.Sprint(r.Seed)}}, Cases: []results.Case{c}}
}

// olderSuite returns one skipped case that lists the older findings.
func (r *Report) olderSuite() results.Suite {
	var lines []string
	for _, f := range r.Older {
		lines = append(lines, f.reason()+"; "+f.Replay)
	}
	why := strings.Join(lines, "\n")
	c := results.Case{Class: "lgos-sim.older", Name: r.Shard.qualify("older findings"), Outcome: results.Fail, Why: why, Known: "the base fails too: " + why}
	return results.Suite{Name: c.Name, Cases: []results.Case{c}}
}
