package compute

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/gpu"
)

// checkAcceptance checks an honest host's acceptance up to its first violation. It returns the task, if the acceptance
// names one, and whether the acceptance is correct or excused.
func (c *Checker) checkAcceptance(s *model.Space, authz *model.AuthzResult, o *model.Operation) (task decode.Key, ok bool) {
	fail := func(p *report.Property, v report.Violation, format string, args ...any) {
		p.Fail(v, "acceptance %s by host %d "+format, append([]any{o, o.Host}, args...)...)
	}
	at := func(ops ...[32]byte) report.Violation { return report.At(o.At, o.Host).Ops(o.ID).Ops(ops...) }
	p := &c.props
	p.validAcceptance.Check()
	a, ok := model.DecodeArgs[model.AcceptArgs](c.History.CBOR, o)
	t := c.History.Ops[decode.ToKey(a.Task)]
	past := s.PastOf(o)
	if !ok || t == nil || t.Space != s || !isTask(t) || t.Index < 0 || !past.Has(t.Index) {
		fail(p.validAcceptance, at(), "named no task in its causal past")
		return task, false
	}
	ta, ok := model.DecodeArgs[model.TaskArgs](c.History.CBOR, t)
	if !ok {
		fail(p.validAcceptance, at(), "named a task without arguments")
		return t.ID, false
	}
	if t.Chain.Device != o.Chain.Device {
		fail(p.validAcceptance, at(), "was not signed by the task's requester")
		return t.ID, false
	}
	selected := c.selected(s, authz, past, t, ta.Workers)
	workers := map[decode.Key]bool{} // by identity, so that two devices of one user count once
	for _, id := range a.Results {
		r := c.History.Ops[decode.ToKey(id)]
		if r == nil || r.Space != s || r.Index < 0 || !past.Has(r.Index) {
			fail(p.validAcceptance, at(decode.ToKey(id)), "cited %.6x, which is not in its causal past", id)
			return t.ID, false
		}
		ra, ok := model.DecodeArgs[model.ResultArgs](c.History.CBOR, r)
		owner := r.Author // its device may have other users later
		switch {
		case !ok || !isResultKind(r, t) || decode.ToKey(ra.Task) != t.ID:
			fail(p.validAcceptance, at(r.ID, t.ID), "cited %s, which is not a result for task %s", r, t)
		case !s.PastOf(r).Has(t.Index):
			fail(p.validAcceptance, at(r.ID, t.ID), "cited result %s, which does not have task %s in its causal past", r, t)
		case !bytes.Equal(ra.Output, a.Output):
			fail(p.validAcceptance, at(r.ID), "cited result %s, which has a different output", r)
		case workers[owner]:
			fail(p.resultQuorum, at(), "counted identity %s twice", decode.ShortID(owner))
		case !selected[r.Chain.Device]:
			fail(p.selectedQuorum, at(t.ID), "counted device %s, which was not selected for task %s", decode.ShortID(r.Chain.Device), t)
		case s.AuthorizeSet(past).IsVoid(r):
			fail(p.validAcceptance, at(r.ID), "cited result %s, which the host knew to be invalidated", r)
		default:
			workers[owner] = true
			continue
		}
		return t.ID, false
	}
	p.selectedQuorum.Check()
	if p.resultQuorum.Check(); uint64(len(workers)) < ta.Quorum || len(workers) == 0 {
		fail(p.resultQuorum, at(t.ID).Want("%d", max(ta.Quorum, 1)).Got("%d", len(workers)), "cited too few results for task %s", t)
		return t.ID, false
	}
	if isBlind(t) {
		c.checkCommittedInTime(o, t, a.Results)
	}
	ref := c.reference(ta.Kernel, ta.Input)
	if ref.err == nil && (bytes.Equal(ref.out, a.Output) || c.isRoundedOutput(&ta, a.Output)) {
		p.correctResult.Check()
		return t.ID, true
	}
	excuse := c.excuse.byzantineVouchers.If(c.trustsByzantineWorker(t, a.Results))
	if ref.err != nil {
		p.correctResult.FailUnless(excuse, at(), "acceptance %s by host %d had an output, but kernel %s has none for this input: %v",
			o, o.Host, ta.Kernel, ref.err)
	} else {
		p.correctResult.FailUnless(excuse, at(), "acceptance %s by host %d had a wrong output of kernel %s: %s",
			o, o.Host, ta.Kernel, describeWrongOutput(ta.Kernel, ref.out, a.Output, 0))
	}
	return t.ID, false
}

// trustsByzantineWorker reports whether a task's client waived verification, and no honest worker gave any of the cited results.
// It reads the request, not the operation, so that a node cannot waive it for its client.
func (c *Checker) trustsByzantineWorker(task *model.Operation, results [][]byte) bool {
	var asked struct {
		Quorum uint64 `cbor:"quorum"`
	}
	r := c.History.RequestOf(task)
	if r == nil || c.History.CBOR.Unmarshal(r.Body, &asked) != nil || asked.Quorum != 1 {
		return false
	}
	return !slices.ContainsFunc(results, func(id []byte) bool { return c.History.Ops[decode.ToKey(id)].Honest })
}

// hasNoOutput reports whether no result can hold the right output of a public task.
func (c *Checker) hasNoOutput(ta *model.TaskArgs) bool {
	ref := c.reference(ta.Kernel, ta.Input)
	return ref.err != nil || len(ref.out) > maxOutput
}

// reference runs a compute kernel's reference implementation, once for equal jobs.
func (c *Checker) reference(kernel string, input []byte) reference {
	k := sha256.Sum256(slices.Concat([]byte(kernel), []byte{0}, input))
	r, ok := c.references[k]
	if !ok {
		if c.History.Truth.Reference != nil {
			r.out, r.err = c.History.Truth.Reference(kernel, input)
		} else if g, found := gpu.Find(kernel); found {
			r.out, _, r.err = g.Reference(input)
		} else {
			r.err = errors.New("there is no such kernel")
		}
		c.references[k] = r
	}
	return r
}
