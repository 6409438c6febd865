package search

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// expectReplies makes the steps that only prepare the failure expect success, so that the story cannot decay into one in which
// nothing happens. The others accept any reply, since the fix may be to deny one of them.
func (w *storyWriter) expectReplies() {
	transcript := &script.Transcript{}
	p, r, err := w.runObserved(w.cur, w.seed, transcript)
	if err != nil || r.Cut != "" {
		return
	}
	d := w.cur
	steps := slices.Clone(d.scenario.Steps)
	stepsOf := func(x results.Violation) []int {
		return stepsInViolation(x, transcript, len(p.Plan.Scripts)-len(steps))
	}
	own := stepsOf(w.kind.violation(r))
	if len(own) > 0 {
		d.marked = own[0]
	}
	var named []int
	for _, v := range r.Verdicts {
		for _, x := range v.Violations {
			named = append(named, stepsOf(x)...)
		}
	}
	setup := firstSuspect(steps, named)
	for i := range setup {
		steps[i].Reply = nil
	}
	d.scenario.Steps = steps
	w.adopt(d)
	w.waiveIdleAfter(setup)
}

// stepsInViolation returns the indexes of the steps whose request or operation a violation names. The steps are the last
// scripts of their plan, from the index firstScript on.
func stepsInViolation(x results.Violation, transcript *script.Transcript, firstScript int) (steps []int) {
	requests := []uint64{x.Request}
	for _, id := range x.Ops {
		requests = append(requests, transcript.RequestOf(id))
	}
	for _, id := range requests {
		client := int(id>>32) - 1
		if client >= firstScript {
			steps = append(steps, client-firstScript)
		}
	}
	return steps
}

// firstSuspect returns the index of the first step that a fix may deny, given the steps that violations name. A violation may
// name only a consequence, so all steps of the same hosts are suspect. If it names no write, every step is.
func firstSuspect(steps []scenarios.Step, named []int) int {
	var hosts []string
	namesWrite := false
	for i, s := range steps {
		if slices.Contains(named, i) {
			hosts = append(hosts, s.By)
			namesWrite = namesWrite || script.Writes(s)
		}
	}
	if !namesWrite {
		return 0
	}
	return slices.IndexFunc(steps, func(s scenarios.Step) bool { return slices.Contains(hosts, s.By) })
}

// waiveIdleAfter waives the checkers that have nothing to check if a fix denies all but the first n steps.
func (w *storyWriter) waiveIdleAfter(n int) {
	d := w.cur
	d.scenario.Steps = d.scenario.Steps[:n]
	if n == 0 {
		d.scenario.Steps = []scenarios.Step{w.firstSignIn(&d.scenario)}
	}
	_, r, err := w.run(d, w.seed)
	if err == nil {
		w.waiveIdleCheckers(r)
	}
}

// allowFailedSteps lets the steps that did not succeed in a run of the story accept any reply.
func (w *storyWriter) allowFailedSteps(p *scenarios.PlanFile, r *results.Record) {
	failed := failedSteps(r)
	for i, planned := range script.StepsOf(&p.Plan) {
		if slices.Contains(failed, results.StepsChecker+"/"+planned.Label) {
			w.cur.scenario.Steps[i].Reply = []string{script.AnyReply}
		}
	}
}
