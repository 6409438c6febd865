package compute

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// conviction says that a host no longer trusts an identity, or must not.
type conviction struct {
	spaceIdentity
	host     sim.HostID
	life     uint32
	at       time.Duration
	event    string
	noted    bool             // the host has said so
	evidence *model.Operation // binding evidence that it has applied, if any
}

// verdictKey is one host's opinion of one identity.
type verdictKey struct {
	host sim.HostID
	spaceIdentity
}

// evidence is a compute.evidence operation.
type evidence struct {
	op      *model.Operation
	Worker  []byte       `cbor:"worker"`  // the id of its terms
	Referee []byte       `cbor:"referee"` // the same, if a validator ruled
	Claim   decode.Claim `cbor:"claim"`
	Ruling  decode.Claim `cbor:"ruling"`
	Outputs [][]byte     `cbor:"outputs"`
	Step    uint64       `cbor:"step"`
}

func (v *privateTasks) openEvidence(o *model.Operation) (x *evidence, ok bool) {
	x = &evidence{op: o}
	return x, v.History.CBOR.Unmarshal(v.History.NamedArgs(o), x) == nil
}

func (v *privateTasks) accused(x *evidence) spaceIdentity {
	user := v.userOf(decode.ToKey(x.Claim.Device), v.History.Ops[decode.ToKey(x.Worker)])
	return spaceIdentity{decode.ToKey(x.op.Header.Space), user}
}

// outputsAgree reports whether evidence holds two outputs that the job's own comparator takes for the same.
func (v *privateTasks) outputsAgree(x *evidence) bool {
	info := v.kernelInfo(x.Claim.Job.Name)
	return len(x.Outputs) == 2 && comparator{info.Compare, info.Tolerance}.same(x.Outputs[0], x.Outputs[1])
}

// onEvidenceApplied records the convictions that honest hosts' evidence obliges a host to.
func (v *privateTasks) onEvidenceApplied(e *sim.Event, h *taskHost, o *model.Operation) {
	x, ok := v.openEvidence(o)
	s := v.History.SpaceByID[decode.ToKey(o.Header.Space)]
	if !ok || !o.Honest || s == nil || s.MayLoseRights(o.Signer) {
		return
	}
	user := v.History.ActorAt(e.Host, e.Key.At)
	if !v.History.ReadsOnArrival(user, o) || o.Sealed != nil && truth.SchemaIn(v.History.Truth.Host(e.Host), e.Life) < model.SealedComputeSchema {
		v.p.evidenceBinds.Skip("not covered: the user may lack the key of the evidence")
		return
	}
	own := o.Host == e.Host && o.Signer == user && !v.History.MayHaveLostDisk(e.Host, o.At)
	if x.Claim.Job.IsLarge && !own && !v.History.RunsLargeTasks(e.Host, e.Life) {
		v.p.evidenceBinds.Skip("not covered: the host's release cannot verify a claim about a large task")
		return
	}
	provable := v.kernelInfo(x.Claim.Job.Name).Compare == step.CompareExact || x.Claim.Size != x.Ruling.Size
	if len(x.Outputs) == 2 {
		provable = !v.outputsAgree(x)
	}
	terms := v.History.Ops[decode.ToKey(x.Referee)]
	hasHonestReferee := provable && terms != nil && terms.Honest
	isTrusted := own || hasHonestReferee && s.HasRole(terms.Signer, model.RoleAdmin, e.Key.At) == model.Yes
	if !isTrusted {
		return
	}
	who := v.accused(x)
	if h.convicted[who] == nil {
		put(&h.convicted, who, &conviction{spaceIdentity: who, host: e.Host, life: e.Life, at: e.Key.At})
	}
	v.p.evidenceBinds.Check()
	h.convicted[who].evidence = o
	v.blame(e, who)
}

func (v *privateTasks) blame(e *sim.Event, who spaceIdentity) {
	if _, ever := v.firstBlamed[verdictKey{e.Host, who}]; !ever {
		v.firstBlamed[verdictKey{e.Host, who}] = e.Key.At
	}
}

func (v *privateTasks) onConvicted(e *sim.Event, h *taskHost, who spaceIdentity) {
	c := h.convicted[who]
	if c == nil {
		c = &conviction{spaceIdentity: who, host: e.Host, life: e.Life, at: e.Key.At}
		put(&h.convicted, who, c)
	}
	if !c.noted && v.History.SpaceByID[who.space] != nil {
		c.noted, c.event, v.convictions = true, e.ID(), append(v.convictions, c)
		v.blame(e, who)
	}
}

// broken returns the property that a host breaks by trusting a convicted identity: the given one if it knew, and
// otherwise that evidence binds it.
func (v *privateTasks) broken(c *conviction, p *report.Property, at report.Violation) (*report.Property, report.Violation) {
	if c.evidence != nil {
		at = at.Ops(c.evidence.ID)
	}
	if !c.noted {
		p = v.p.evidenceBinds
	}
	return p, at
}

// checkNotConvicted checks the identity to whose device an attempt is addressed.
func (v *privateTasks) checkNotConvicted(e *sim.Event, h *taskHost, a *attempt, identity decode.Key) {
	t := a.task
	if v.p.convictedNotDrawn.Check(); len(h.convicted) == 0 {
		return
	}
	if c := h.convicted[spaceIdentity{t.space.ID, identity}]; c != nil && c.at < a.at {
		p, at := v.broken(c, v.p.convictedNotDrawn, t.violation(e.Key.At, a.peer).Event(e.ID()))
		p.Fail(at, "host %d gave task %s to host %d, whose identity %s had been convicted at %v", t.host, t, a.peer, decode.ShortID(identity), c.at)
	}
}

// checkSupportsTrusted checks that a result rests on no identity that was convicted before a given time.
func (v *privateTasks) checkSupportsTrusted(h *taskHost, s *settlement, before time.Duration, excuse *report.Excuse) {
	t := s.task
	for _, x := range s.supports {
		if c := h.convicted[spaceIdentity{t.space.ID, x.identity}]; c != nil && c.at < before {
			p, at := v.broken(c, v.p.resultsRevisited, t.violation(max(s.at, c.at), x.peer))
			p.FailUnless(excuse, at, "host %d let the result of task %s stand, which rests on identity %s of host %d, convicted at %v",
				t.host, t, decode.ShortID(x.identity), x.peer, c.at)
			return
		}
	}
	v.p.resultsRevisited.Check()
}

// checkStanding checks at the end that a task's result rests on no convicted worker.
func (v *privateTasks) checkStanding(t *task, end sim.End) {
	h := &v.hosts[t.host]
	if t.state != taskSettled || len(h.convicted) == 0 {
		return
	}
	lostInCrash := t.last.life != h.life && !t.promised
	excuse := cmp.Or(v.abandonedExcuse(t, end), v.excuse.hostDown.If(lostInCrash), v.excuse.atLimit.If(h.keepsMany()))
	v.checkSupportsTrusted(h, t.last, end.At-slack, excuse)
}

// isOverruled reports whether a referee rightly decided the task with an output that contradicts a result, however narrowly.
// Every right output contradicts one with a false index.
func (a *attempt) isOverruled(r *result, hasFalseIndex bool) bool {
	t := a.task
	i := slices.IndexFunc(t.settlements, func(s *settlement) bool { return s.at >= r.at })
	if i < 0 {
		return false
	}
	s := t.settlements[i]
	return s.checked == checkedByReferee && s.considers(a) && !s.wrong && (hasFalseIndex || t.comparator().differs(r, s.output))
}

// checkConvicted checks that a wrong result convicted its worker if it answered a probe, if a referee then decided
// the task, or under Freivalds' test. The result must be one that the requester has certainly looked at.
func (v *privateTasks) checkConvicted(a *attempt, r *result, end sim.End, isOnlyIndex bool) {
	t, p := a.task, v.p.cheaterConvicted
	_, convicted := v.firstBlamed[verdictKey{t.host, spaceIdentity{t.space.ID, v.author(a, r)}}]
	if convicted {
		p.Check()
		return
	}
	excuse := cmp.Or(
		v.excuse.unstableKernel.If(t.info.Unstable || v.kernelInfo(a.job.name).Unstable),
		v.excuse.byzantineValidator.If(v.hasByzantineValidator(t.space)),
		v.excuse.hostDown.If(v.History.Lives[t.host] != a.life || !end.View.Up(t.host)),
	)
	p.FailUnless(excuse, t.violation(r.at, a.peer).Known(v.convictionDefect(a, isOnlyIndex)),
		"host %d did not convict host %d, whose result in task %s a referee's answer or a test contradicted", t.host, a.peer, t)
}

// hasByzantineValidator reports whether a Byzantine user could make rulings that others must believe.
func (v *privateTasks) hasByzantineValidator(s *model.Space) bool {
	r := v.rosterOf(s)
	for ; r.scanned < len(s.Ops); r.scanned++ {
		if o := s.Ops[r.scanned]; o.Kind == model.TermsKind && !v.History.Identities[o.Author] {
			terms, _ := v.History.TermsOf(o)
			r.badValidator = r.badValidator || terms.Validator && s.HasRole(o.Author, model.RoleAdmin, truth.Forever) != model.No
		}
	}
	return r.badValidator
}

// withLastResult adds to a false conviction the task of the worker's last result before it. It also adds that rounding was no reason:
// if the host's own evidence holds outputs that agree, or if no excuse applies in a run whose devices round differently.
func (v *privateTasks) withLastResult(where report.Violation, c *conviction, isUnexcused bool) report.Violation {
	var last *attempt
	for _, t := range v.order {
		for _, a := range t.attempts {
			isWorkers := t.host == c.host && a.peer != 0 && v.workerOf(a) == c.identity && len(a.results) > 0
			if isWorkers && a.results[0].at <= c.at && (last == nil || a.results[0].at > last.results[0].at) {
				last = a
			}
		}
	}
	agreeing := slices.IndexFunc(v.evidence, func(x *evidence) bool {
		return x.op.Host == c.host && v.accused(x) == c.spaceIdentity && v.outputsAgree(x)
	})
	switch {
	case last == nil:
		return where
	case agreeing >= 0:
		x := v.evidence[agreeing]
		where = where.Fact(decode.Key{}, "host %d is honest, and the two outputs of %s in evidence %s against it agree within the tolerance",
			last.peer, x.Claim.Job.Name, x.op)
	case isUnexcused && len(v.roundings) > 1:
		where = where.Fact(decode.Key{}, "host %d is honest, and the comparator of its last task, %s (%s), allows for how the devices round",
			last.peer, last.task, last.job.name)
	}
	return where.Ops(last.task.id)
}

// checkConvictions checks all convictions and honest hosts' evidence at the end.
func (v *privateTasks) checkConvictions(end sim.End) {
	published := map[spaceIdentity]bool{}
	for _, x := range v.evidence {
		v.checkEvidence(x)
		published[v.accused(x)] = true
	}
	for _, s := range v.History.Spaces {
		for _, o := range s.Ops {
			if o.Kind == model.EvidenceKind && !o.Honest {
				x, _ := v.openEvidence(o)
				published[v.accused(x)] = published[v.accused(x)] || v.everHadValidator(s, x)
			}
		}
	}
	for _, c := range v.convictions {
		s := v.History.SpaceByID[c.space]
		at := report.At(c.at, c.host).Event(c.event).Space(c.space)
		switch p := v.p.noFalseConviction; {
		case !v.History.Identities[c.identity]:
			p.Check()
		default:
			worker := v.hostOf(c.identity)
			excuse := cmp.Or(v.excuse.byzantineValidator.If(v.hasByzantineValidator(s)), v.excuse.rounding.If(v.mayBeConvictedForRounding(c)))
			p.FailUnless(excuse, v.withLastResult(report.At(c.at, c.host, worker), c, excuse == nil).Event(c.event).Space(c.space),
				"host %d convicted honest identity %s of host %d", c.host, decode.ShortID(c.identity), worker)
		}
		switch p := v.p.evidencePublished; {
		case published[c.spaceIdentity]:
			p.Check()
		case end.Cut != "":
			p.Skip(skipCutShort)
		default:
			excuse := cmp.Or(
				v.excuse.hostDown.If(v.History.Lives[c.host] != c.life || !end.View.Up(c.host)),
				v.excuse.diskFault.If(v.History.CommitRefusedAt[c.host].At > 0),
				v.excuse.rights.If(s.MayLoseRights(v.History.ActorAt(c.host, c.at))),
			)
			p.FailUnless(excuse, at, "host %d convicted identity %s, but no operation holds evidence against it", c.host, decode.ShortID(c.identity))
		}
	}
}

// everHadValidator reports whether evidence cites the terms of a referee that may have been an admin.
func (v *privateTasks) everHadValidator(s *model.Space, x *evidence) bool {
	terms := v.History.Ops[decode.ToKey(x.Referee)]
	return terms != nil && s.HasRole(terms.Author, model.RoleAdmin, truth.Forever) != model.No
}

// checkEvidence checks that an honest host's evidence would convince a stranger who trusts its referee.
func (v *privateTasks) checkEvidence(x *evidence) {
	o, why := x.op, ""
	space, terms := decode.ToKey(o.Header.Space), v.History.Ops[decode.ToKey(x.Worker)]
	switch {
	case !verifyClaim(space, &x.Claim):
		why = "the worker did not sign its claim"
	case x.Ruling.Sig == nil && !v.hasTested(o.Host, &x.Claim):
		why = "it has no ruling, and the host has tested no result of that job"
	case x.Ruling.Sig != nil && !verifyClaim(space, &x.Ruling):
		why = "the referee did not sign its ruling"
	case terms == nil || terms.Kind != model.TermsKind || terms.Chain.Device != decode.ToKey(x.Claim.Device):
		why = "it does not name the terms of the claim's device"
	case x.Ruling.Sig == nil:
	case x.Step == 0 && jobOf(&x.Claim.Job) != jobOf(&x.Ruling.Job):
		why = "the claims are about different jobs"
	case x.Step == 0 && bytes.Equal(x.Claim.Output, x.Ruling.Output):
		why = "the claims agree"
	case v.outputsAgree(x):
		why = "the outputs agree within the tolerance"
	}
	if v.p.evidencePublished.Check(); why != "" {
		v.p.evidencePublished.Fail(report.At(o.At, o.Host).Ops(o.ID), "host %d signed evidence %s, but %s", o.Host, o, why)
	}
}
