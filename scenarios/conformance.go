package scenarios

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// onlyWarns takes the place of a waiver's reason for a rule that is not enforced.
//
// To a checker, a warning is a waiver. Its violation then never becomes the checker's first, takes none of the places for later
// ones, and does not end a run that stops at a failure. So it cannot hide a broken promise from the verdict, nor from the tools that
// group and shrink by that. separateWarnings tells the two apart in the record.
const onlyWarns = "\x00only a warning"

// relaxRules tells the run's checkers which rules the build waives, and which only warn. The scenario's own waivers must follow.
func (b *builder) relaxRules(waivers []results.WaivedRule) {
	b.waivedRules = waivers
	if len(waivers) == 0 && len(b.scenario.Enforce) == 0 {
		return
	}
	rules := conformance.Rules()
	for _, c := range b.config.Checkers {
		target, ok := c.(waivable)
		if !ok || slices.Contains(b.scenario.Expect, "fail "+c.Name()) { // the expected failure may be that of a rule
			continue
		}
		for _, rule := range rules {
			switch why := conformance.WhyIn(waivers, rule); {
			case !strings.HasPrefix(rule, c.Name()+"/"):
			case why != "":
				target.Waive(rule, "this build waives it: "+why)
			case !conformance.IsEnforced(b.scenario.Enforce, rule):
				target.Waive(rule, onlyWarns)
			}
		}
	}
}

// separateWarnings moves the violations that only warn out of a verdict's waived ones.
func separateWarnings(v *results.Verdict) {
	for i := range v.Properties {
		if p := &v.Properties[i]; p.Waived == onlyWarns {
			p.Waived, p.OnlyWarns = "", true
		}
	}
	var waived []results.Violation
	for _, x := range v.Excused {
		if p, _ := v.Property(x.Property); p.OnlyWarns {
			v.Warnings = append(v.Warnings, x)
		} else {
			waived = append(waived, x)
		}
	}
	v.Excused = waived
}

// adviseOnRules adds to the failures of a run that has violated nothing but conformance rules what that means, and what to do.
func (b *builder) adviseOnRules(r *results.Record) {
	if b.settings.OnlyChecker != "" || !failsOnlyRules(r) {
		return
	}
	for i := range r.Verdicts {
		v := &r.Verdicts[i]
		if v.Outcome != results.Fail || slices.Contains(r.Expect, "fail "+v.Checker) {
			continue
		}
		advice := conformance.Advice(v.Violations[0].Property, r.Cut != "")
		if strings.HasSuffix(r.Why, v.Why) {
			r.Why += advice
		}
		v.Why += advice
	}
}

// failsOnlyRules reports whether all that has failed in a run is rules of the built-in checkers, and nothing else went wrong.
func failsOnlyRules(r *results.Record) bool {
	if r.Outcome != results.Fail || r.Broke != "" || r.Problem.Hung() || r.Problem.Code == string(sim.Livelock) {
		return false
	}
	rules := conformance.Rules()
	isPromise := func(x results.Violation) bool { return !slices.Contains(rules, x.Property) }
	for _, v := range r.Verdicts {
		if v.Outcome == results.Fail && (len(v.Violations) == 0 || slices.ContainsFunc(v.Violations, isPromise)) {
			return false
		}
	}
	return true
}
