package tasks

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// warmUp is the number of results in a row that a worker needs before adaptive replication accepts one unchecked.
const warmUp = 10

// agree reports whether two outputs of the task's job are the same, by its comparator and its input.
func (t *task) agree(a, b []byte) bool {
	if !agree(t.spec.Compare, t.spec.Tolerance, a, b) {
		return false
	}
	if t.spec.Compare != step.CompareTopK || bytes.Equal(a, b) {
		return true
	}
	return confirmsIndices(&t.spec, t.operand.Data(), a, b) && confirmsIndices(&t.spec, t.operand.Data(), b, a)
}

// results returns the workers' attempts that have an output.
func (t *task) results() (results []*attempt) {
	for _, a := range t.attempts {
		if a.answered {
			results = append(results, a)
		}
	}
	return results
}

// majority returns the largest group of results that agree with the group's first.
func (t *task) majority(results []*attempt) (best []*attempt) {
	for _, a := range results {
		group := []*attempt{a}
		for _, b := range results {
			if b != a && t.agree(a.output, b.output) {
				group = append(group, b)
			}
		}
		if len(group) > len(best) {
			best = group
		}
	}
	return best
}

// audits decides whether a result is checked. It is decided only once the worker has signed.
func (ts *Tasks) audits(a *attempt) bool {
	t := a.task
	if t.State == Revisiting && !t.agree(t.Output, a.output) {
		return true
	}
	switch t.spec.Verify {
	case Adaptive:
		streak := a.worker.owner.streak
		if streak < warmUp {
			return true
		}
		if uint64(*t.spec.Audit)*uint64(streak) >= perMille {
			return ts.chance(*t.spec.Audit)
		}
		return ts.rand().IntN(streak) == 0
	case Validator:
		return ts.chance(*t.spec.Audit)
	}
	return false
}

func (ts *Tasks) advanceTouched() {
	for i := 0; i < len(ts.touched); i++ { // a conviction touches more
		t := ts.touched[i]
		if t.isTouched = false; t.isOpen() {
			ts.advance(t)
		}
	}
	clear(ts.touched)
	ts.touched = ts.touched[:0]
}

// advance settles a task if its results allow that, and otherwise says what it needs next.
func (ts *Tasks) advance(t *task) {
	ts.repinIfErased(t)
	results := t.results()
	ruled := t.referee != nil && t.referee.answered
	switch {
	case ts.isOverdue(t):
		ts.abandon(t, step.DenyDeadline)
	case t.lacksOperand():
		ts.abandon(t, step.DenyNotFound)
	case ruled && t.dispute != nil:
		ts.decideDispute(t)
	case ruled:
		ts.applyRuling(t, results)
	case t.failures > *t.spec.Retries:
		ts.abandon(t, step.DenyNoQuorum)
	case t.referee != nil:
		ts.request(t, 0, false)
	case t.spec.Verify == Quorum:
		ts.needAgreement(t, results, int(t.spec.Quorum))
	case t.spec.Verify == Bisection:
		ts.advanceBisection(t, results)
	case t.spec.Verify == Freivalds:
		ts.advanceFreivalds(t, results)
	case len(results) == 0:
		ts.request(t, 1-len(t.attempts), false)
	case len(results) == 1 && !results[0].audited: // after a late result, its replacement may be under way
		ts.settle(t, results[0].output, unchecked, results[0])
	case t.spec.Verify != Adaptive || len(t.majority(results)) < len(results) && ts.hasReferee(t):
		ts.request(t, 0, true)
	default:
		ts.needAgreement(t, results, 2)
	}
}

// needAgreement settles a task once enough workers agree, and asks as many more as that takes at least.
func (ts *Tasks) needAgreement(t *task, results []*attempt, quorum int) {
	best := t.majority(results)
	switch {
	case len(best) < quorum:
		ts.request(t, quorum-len(best)-(len(t.attempts)-len(results)), false)
	case quorum == 1:
		ts.settle(t, best[0].output, unchecked, best[0])
	default:
		ts.settle(t, best[0].output, byPeers, best...)
	}
}

// applyRuling accepts the referee's output, and convicts the workers that it contradicts.
func (ts *Tasks) applyRuling(t *task, results []*attempt) {
	ruling := t.referee
	if t.spec.Verify == SpotCheck && !ts.mayQuoteErased(t.space.log, t.forgetAt) {
		t.space.remember(ruling)
	}
	ts.settle(t, ruling.output, byReferee)
	for _, a := range results {
		if !t.agree(a.output, ruling.output) {
			ts.accuse(a, ruling, evidence{})
		}
	}
}
