package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// evidence holds the arguments of a compute.evidence operation: a worker's claim, and a referee's that contradicts it.
// A majority is never evidence, since a clique can outvote an honest worker (I25). A claim that has failed Freivalds' test
// has no ruling. Others lack the input, so it binds only its author.
type evidence struct {
	Worker  hash     `cbor:"worker"`           // its terms, which tie the device to an identity
	Referee hash     `cbor:"referee,omitzero"` // the validator's terms; zero if the author was its own referee
	Claim   claim    `cbor:"claim"`
	Ruling  claim    `cbor:"ruling,omitzero"`
	Outputs [][]byte `cbor:"outputs,omitempty"` // of both, where a difference of hashes proves nothing

	// After a bisection, the ruling is about one step, and proofs show what the worker claimed of it.
	Step        uint32 `cbor:"step,omitempty"`
	Before      hash   `cbor:"before,omitzero"`
	BeforeProof []hash `cbor:"before_proof,omitempty"`
	After       hash   `cbor:"after,omitzero"`
	AfterProof  []hash `cbor:"after_proof,omitempty"`
}

// unpublished is evidence that is not in the log yet.
type unpublished struct {
	space   *space
	draft   op.Draft
	request uint64 // of the commit in flight; 0 if there is none
}

// accuse convicts the worker of an attempt that a ruling contradicts, and publishes the evidence.
func (ts *Tasks) accuse(a, ruling *attempt, e evidence) {
	t := a.task
	if t.kernel.Unstable || a.worker.owner.convicted {
		return
	}
	e.Worker, e.Claim, e.Ruling = a.worker.op.ID, *a.claim, *ruling.claim
	about := []op.ID{e.Worker}
	if ruling.worker != nil {
		e.Referee = ruling.worker.op.ID
		about = append(about, e.Referee)
	}
	needsInput := agree(t.kernel.Compare, t.kernel.Tolerance, a.output, ruling.output) // as a wrong index does, and others lack it
	if t.kernel.Compare != step.CompareExact && !needsInput && len(a.output) == len(ruling.output) && len(a.output) <= chunkSize {
		e.Outputs = [][]byte{a.output, ruling.output}
	}
	ts.convictWith(t.space, a.worker.owner, &e, about)
}

// accuseByTest convicts the worker of an attempt whose output has failed Freivalds' test, and publishes its claim.
func (ts *Tasks) accuseByTest(a *attempt) {
	if !a.worker.owner.convicted {
		ts.convictWith(a.task.space, a.worker.owner, &evidence{Worker: a.worker.op.ID, Claim: *a.claim}, []op.ID{a.worker.op.ID})
	}
}

// convictWith convicts a user, and publishes evidence that names some terms.
func (ts *Tasks) convictWith(s *space, o *owner, e *evidence, about []op.ID) {
	ts.convict(s, o)
	ts.unpublished = append(ts.unpublished, &unpublished{space: s, draft: op.Draft{Kind: op.ComputeEvidence, Args: ts.encode(e), About: about}})
	ts.publishEvidence()
}

// publishEvidence signs the evidence that is not being committed. It gives up on evidence that the user may not write.
func (ts *Tasks) publishEvidence() {
	ts.unpublished = slices.DeleteFunc(ts.unpublished, func(u *unpublished) bool {
		if u.request != 0 {
			return false
		}
		u.request = ts.nextID()
		return ts.cfg.Host.Sign(u.space.log, u.draft, u.request) != nil
	})
}

// Signed takes the outcome of the commit of an operation that this layer signed.
func (ts *Tasks) Signed(request uint64, saved bool) {
	i := slices.IndexFunc(ts.unpublished, func(u *unpublished) bool { return u.request == request })
	switch {
	case i < 0 || request == 0:
	case saved:
		ts.unpublished = slices.Delete(ts.unpublished, i, i+1)
	default:
		ts.unpublished[i].request, ts.saveAt, ts.dirty = 0, ts.now.Mono+timing.Retry, true
	}
}

// onEvidence convicts a worker if the evidence is this device's own, or if a validator's ruling proves it.
func (ts *Tasks) onEvidence(s *space, o *op.Operation) {
	var e evidence
	if !ts.decode(o.Args, &e) {
		return
	}
	identity, _, ok := ts.termsBehind(s, e.Worker, &e.Claim)
	if !ok || s.ownerOf(identity).convicted {
		return
	}
	if o.Device == ts.device() || ts.ruledByValidator(s, &e) && ts.contradicts(&e) && ts.signed(s, &e.Claim) && ts.signed(s, &e.Ruling) {
		ts.convict(s, s.ownerOf(identity))
	}
}

// termsBehind reads a compute.terms operation, which must be from the device that a claim names.
func (ts *Tasks) termsBehind(s *space, id op.ID, c *claim) (identity op.Key, terms Terms, ok bool) {
	e, ok := s.log.Get(id)
	if !ok || e.Op.Kind != op.ComputeTerms || e.Op.Device != c.Device || !ts.decode(e.Op.Args, &terms) {
		return identity, terms, false
	}
	return *s.log.Author(e), terms, true
}

func (ts *Tasks) ruledByValidator(s *space, e *evidence) bool {
	identity, terms, ok := ts.termsBehind(s, e.Referee, &e.Ruling)
	return ok && terms.Validator && ts.cfg.Host.RoleOf(s.log, identity) >= op.Admin
}

// contradicts reports whether the claim and the ruling cannot both be honest. It uses the release's comparator and not
// the task's, or a requester could convict a worker of rounding.
func (ts *Tasks) contradicts(e *evidence) bool {
	c, r := &e.Claim, &e.Ruling
	k, _ := ts.kernel(c.Job.Name)
	exact := k.Compare == step.CompareExact
	switch {
	case k.Kind == "" || k.Unstable:
		return false
	case e.Step > 0:
		begins := e.Step == 1 && e.Before == c.Job.Input || c.proves(e.Step-1, e.Before, e.BeforeProof)
		sameStep := r.Job.Name == c.Job.Name && r.Job.Steps == 0 && r.Job.Input == e.Before
		return exact && begins && sameStep && c.proves(e.Step, e.After, e.AfterProof) && e.After != r.Output
	case c.Job != r.Job:
		return false
	case exact || c.Size != r.Size:
		return c.Output != r.Output
	}
	return len(e.Outputs) == 2 && ts.hashOf(e.Outputs[0]) == c.Output && ts.hashOf(e.Outputs[1]) == r.Output &&
		!agree(k.Compare, k.Tolerance, e.Outputs[0], e.Outputs[1])
}

// convict stops trusting a user: its results in open tasks are dropped, and those that stand are revisited.
func (ts *Tasks) convict(s *space, o *owner) {
	o.convicted = true
	ts.note(step.TaskConvicted, s.log.ID).Data = o.identity[:]
	for _, t := range ts.open {
		for _, a := range append(slices.Clone(t.attempts), t.referee) {
			if a != nil && a.worker != nil && a.worker.owner == o {
				ts.fail(a, false)
			}
		}
	}
	for _, t := range slices.Clone(ts.kept) {
		if t.space == s && slices.Contains(t.Workers, o.identity) {
			ts.reopen(t)
		}
	}
}
