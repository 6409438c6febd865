package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// unverifiedResults is the excuse for a wrong result that the task's strategy allows.
const unverifiedResults = "compute/byzantine-vouchers"

// findWrongResult returns the first wrong compute result behind a failed bound on their number, or nil. The checker excuses
// such a result, so it takes a run without that excuse to learn which it was.
func (x *explainer) findWrongResult(v *results.Verdict) (*results.Verdict, error) {
	violation := v.FirstViolation()
	countsWrongResults := func(a scenarios.Assertion) bool {
		isViolated := violation.Property == results.AssertionsChecker+"/"+a.Name
		return isViolated && strings.HasPrefix(strings.TrimPrefix(a.Metric, "compute/"), "wrong ")
	}
	if violation.Gap < 0 || !slices.ContainsFunc(script.Named(x.plan.Scenario.Assert), countsWrongResults) {
		return nil, nil
	}
	x.opts.Say("running again to find a wrong result")
	p := *x.plan
	if !slices.Contains(p.Scenario.NoExcuse, unverifiedResults) {
		p.Scenario.NoExcuse = append(slices.Clone(p.Scenario.NoExcuse), unverifiedResults)
	}
	o, err := x.run(&p, nil, nil)
	if err != nil {
		return nil, err
	}
	r := &o.Record
	return cmp.Or(failure(r, "compute/task-correct-result"), failure(r, "compute/task-refereed-result"), failure(r, "compute/correct-result")), nil
}

// describeWrongResult returns the conclusion about a verdict of findWrongResult.
func describeWrongResult(v *results.Verdict) conclusion {
	what, _, _ := strings.Cut(v.FirstViolation().What, " [excuse ")
	return conclusion{"output", what}
}
