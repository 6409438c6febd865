package compute

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// settlement is a result that an honest requester accepted.
type settlement struct {
	task     *task
	at       time.Duration
	event    string
	life     uint32
	job      jobID
	output   []byte
	checked  int
	supports []support
	attempts []*attempt // all of the task until then
	round    taskRound
	wrong    bool // set at the end
}

// support is a worker on which a result rests.
type support struct {
	peer     sim.HostID
	identity decode.Key
}

// How a result was checked, as step.TaskSettled says.
const (
	checkedNone = iota
	checkedByPeers
	checkedByReferee
	checkedByTest
)

// signatureDensity sets how many of the honest hosts' signatures are verified. Those of Byzantine hosts all are.
const signatureDensity = 64

func (s *settlement) violation(others ...sim.HostID) report.Violation {
	return s.task.violation(s.at, others...).Event(s.event)
}

// considers reports whether an attempt belongs to the round, the boot and the job that a settlement ended.
func (s *settlement) considers(a *attempt) bool {
	return a.at >= s.round.began && a.life == s.life && a.job == s.job
}

// onSettled records a result, and runs the checks that depend on what the requester knows at that moment.
func (v *privateTasks) onSettled(e *sim.Event, h *taskHost, t *task, n *step.Note) {
	s := &settlement{
		task: t, at: e.Key.At, event: e.ID(), life: e.Life, job: t.job, checked: int(n.N),
		output:   bytes.Clone(v.History.TaskNoteData(t.space.ID, t.user, t.id, n.Data)),
		supports: t.supports, attempts: t.attempts, round: t.taskRound,
	}
	if t.last == nil {
		verifiedAt := max(s.at, t.testedUntil)
		v.timeSettled(t, verifiedAt)
		v.settleTimes = append(v.settleTimes, t.work().EndingAt(verifiedAt))
	}
	t.settlements, t.last, t.supports = append(t.settlements, s), s, nil
	h.kept += len(s.output) + len(v.inputs[t.job.input])
	if t.isAnalysis() {
		h.kept += legendPerOutputByte * len(s.output)
	}
	v.settlements = append(v.settlements, s)
	v.checkSupportsTrusted(h, s, s.at, nil)
	v.checkAuditDecision(h, s)
	v.checkExecutions(s)
	v.countAccepted(h, s)
}

// signed reports whether a result is a claim about its attempt's job that its device has signed.
func (v *privateTasks) signed(a *attempt, r *result) bool {
	if r.valid == 0 {
		r.valid = -1
		if jobOf(&r.Job) == a.job && (v.History.Truth.Host(a.peer).Honest && !v.signatures.Take(signatureDensity) || verifyClaim(a.task.space.ID, &r.Claim)) {
			r.valid = 1
		}
	}
	return r.valid > 0
}

func verifyClaim(space decode.Key, c *decode.Claim) bool {
	return len(c.Device) == ed25519.PublicKeySize && ed25519.Verify(c.Device, c.SignedBytes(space), c.Sig)
}

// author returns the identity that answers for a result of an attempt.
func (v *privateTasks) author(a *attempt, r *result) decode.Key {
	return v.userOf(decode.ToKey(r.Device), a.terms)
}

// workerOf returns the identity that a requester chose for an attempt. On a shared device it need not be the host's own.
func (v *privateTasks) workerOf(a *attempt) decode.Key {
	if a.terms != nil {
		return a.terms.Signer
	}
	return v.History.ActorAt(a.peer, a.at)
}

// userOf returns the identity that answers for a device's work under some terms, which may be nil. Several users may
// certify one device, and the one who signed the terms counts.
func (v *privateTasks) userOf(device decode.Key, terms *model.Operation) decode.Key {
	if terms != nil && terms.Honest && terms.Chain.Device == device {
		return terms.Signer
	}
	return v.History.DeviceOwner[device]
}

// findResult searches the validly signed results that had arrived before a settlement.
func (v *privateTasks) findResult(s *settlement, role string, match func(*attempt, *result) bool) *attempt {
	for _, a := range s.attempts {
		for _, r := range a.results {
			if a.role == role && r.at <= s.at && match(a, r) && v.signed(a, r) {
				return a
			}
		}
	}
	return nil
}

// checkSettlement checks a result's support and compares it with the reference.
func (v *privateTasks) checkSettlement(s *settlement) {
	v.checkSupport(s)
	v.checkDispute(s)
	t, p := s.task, v.p.correctResult
	if s.checked == checkedByReferee {
		p = v.p.refereedResult
	}
	want := v.expected(t.space, s.job)
	if errors.Is(want.err, errNoReference) {
		p.Skip(skipNoReference)
		return
	}
	hasRightNumbers := v.anyRightOutput(t, s.job, func(right []byte) bool { return t.comparator().doubled().same(right, s.output) })
	falseIndex := v.falseIndex(t, s.job, s.output)
	if hasRightNumbers && falseIndex == "" {
		p.Check()
		return
	}
	if t.strategy() == model.VerifyFreivalds && want.err == nil {
		v.failTested(s, want.out)
		return
	}
	honest, blamed := v.honestVoucher(s)
	excuse := cmp.Or(v.excuse.byzantineVouchers.If(!blamed), v.excuse.unstableKernel.If(t.info.Unstable))
	s.wrong = !blamed || !t.info.Unstable
	if want.err != nil {
		p.FailUnless(excuse, s.violation(honest), "host %d accepted an output for task %s, but %s has none for its input: %v",
			t.host, t, s.job.name, want.err)
		return
	}
	source := "for which only Byzantine hosts had vouched"
	if blamed {
		source = fmt.Sprintf("which honest host %d had computed", honest)
	}
	if hasRightNumbers {
		p.FailUnless(excuse, s.violation(honest).Known(v.indexDefect(s)), "host %d accepted a wrong index from %s for task %s: %s",
			t.host, s.job.name, t, falseIndex)
		return
	}
	p.FailUnless(excuse, s.violation(honest), "host %d accepted a wrong output of %s for task %s, %s: %s",
		t.host, s.job.name, t, source, describeWrongOutput(s.job.name, want.out, s.output, t.comparator().doubled().tolerance))
}

// honestVoucher returns an honest host whose part in a task should have kept its result from being wrong. There is none
// if the assumption of the task's strategy was broken: every worker or validator that decided was Byzantine.
func (v *privateTasks) honestVoucher(s *settlement) (honest sim.HostID, found bool) {
	t := s.task
	for _, x := range s.supports {
		if v.History.Truth.Host(x.peer).Honest {
			return x.peer, true
		}
	}
	byzantine, trusted := map[sim.HostID]bool{}, false
	for _, a := range s.attempts[s.round.first:] {
		answered := len(a.results) > 0 && a.results[0].at <= s.at
		switch {
		case a.peer == 0 || !answered:
		case !v.History.Truth.Host(a.peer).Honest:
			byzantine[a.peer], trusted = true, trusted || a.role == step.TaskReferred
		case !a.results[0].timely || !a.results[0].hasData || a.life != s.life:
		case a.role == step.TaskReferred && t.strategy() != model.VerifyBisection && s.checked != checkedByReferee:
			return a.peer, true
		case a.role == step.TaskAssigned && t.strategy() == model.VerifyBisection:
			honest = a.peer
		}
	}
	switch {
	case trusted:
		return 0, false
	case s.checked == checkedByReferee || len(s.supports) == 0:
		return t.host, true
	}
	return honest, honest != 0 && len(byzantine) < 2
}

// checkSupport checks that the claims which a result needs had arrived.
func (v *privateTasks) checkSupport(s *settlement) {
	t, p := s.task, v.p.signedSupport
	agrees := func(a *attempt, r *result) bool {
		return a.job == s.job && !t.comparator().differs(r, s.output)
	}
	p.Check()
	if s.checked == checkedByTest {
		if t.strategy() != model.VerifyFreivalds || v.findResult(s, step.TaskAssigned, agrees) == nil {
			p.Fail(s.violation(), "host %d called the result of task %s tested, but it has another strategy, or no worker had signed that output", t.host, t)
		}
		return
	}
	if s.checked == checkedByReferee {
		own := slices.ContainsFunc(s.attempts, func(a *attempt) bool { return a.peer == 0 && a.started > 0 })
		if !own && v.findResult(s, step.TaskReferred, agrees) == nil {
			p.Fail(s.violation(), "host %d called the result of task %s refereed, but no referee had computed that output", t.host, t)
		}
		return
	}
	identities := map[decode.Key]bool{}
	for _, x := range s.supports {
		if v.findResult(s, step.TaskAssigned, func(a *attempt, r *result) bool { return v.author(a, r) == x.identity && agrees(a, r) }) == nil {
			p.Fail(s.violation(x.peer), "host %d based the result of task %s on identity %s of host %d, which had signed no claim of that output",
				t.host, t, decode.ShortID(x.identity), x.peer)
			return
		}
		identities[x.identity] = true
	}
	if needed := v.supportsNeeded(s); len(identities) < needed {
		p.Fail(s.violation().Want("%d", needed).Got("%d", len(identities)), "host %d based the result of task %s on too few identities", t.host, t)
	}
}

// supportsNeeded returns how many identities must vouch for a result that no referee computed.
func (v *privateTasks) supportsNeeded(s *settlement) int {
	t := s.task
	beaten := func(a *attempt, r *result) bool {
		at, ever := v.firstBlamed[verdictKey{t.host, spaceIdentity{t.space.ID, v.author(a, r)}}]
		return ever && at <= s.at || t.info.Unstable
	}
	switch t.strategy() {
	case "":
		return t.agentSupportsNeeded()
	case model.VerifyQuorum:
		return t.spec.Needed()
	case model.VerifyBisection:
		if s.round.audited && v.findResult(s, step.TaskAssigned, beaten) != nil {
			return 1
		}
		return 2
	}
	return 1 + s.checked
}

// checkDispute checks that an adaptive task whose workers disagreed was not settled without asking a referee.
func (v *privateTasks) checkDispute(s *settlement) {
	t, p := s.task, v.p.disputeRefereed
	if t.strategy() != model.VerifyAdaptive && t.strategy() != model.VerifyBisection || t.spec.Referee == "none" {
		return
	}
	dissenter := v.findResult(s, step.TaskAssigned, func(a *attempt, r *result) bool {
		at, convicted := v.firstBlamed[verdictKey{t.host, spaceIdentity{t.space.ID, v.author(a, r)}}]
		return s.considers(a) && r.timely && r.hasData && t.comparator().differs(r, s.output) &&
			(s.round.audited || !convicted || at > s.at)
	})
	switch {
	case dissenter == nil:
	case s.round.audited:
		p.Check()
	default:
		excuse := cmp.Or(v.excuse.noReferee.If(!v.refereesItself(t)), v.excuse.failedAttempts.If(t.bisected))
		p.FailUnless(excuse, s.violation(dissenter.peer), "host %d settled task %s without a referee, although host %d had returned another output",
			t.host, t, dissenter.peer)
	}
}

// refereesItself reports whether a task's requester can compute it when no validator responds.
func (v *privateTasks) refereesItself(t *task) bool {
	return model.IsGraphKind(t.info.Kind) || v.History.Truth.Host(t.host).Device != "" && !v.hosts[t.host].failed
}

// checkResults compares what Byzantine workers returned with the reference, and checks that those who were found out
// were convicted. It returns the number of wrong results for the task itself.
func (v *privateTasks) checkResults(t *task, end sim.End) (wrong int) {
	for _, a := range t.attempts {
		if len(a.results) == 0 || a.role == step.TaskReferred || v.History.Truth.Host(a.peer).Honest {
			continue
		}
		r, want := a.results[0], v.expected(t.space, a.job)
		if errors.Is(want.err, errNoReference) {
			continue
		}
		isWrong := !v.anyRightOutput(t, a.job, func(right []byte) bool { return !t.comparator().doubled().differs(r, right) })
		hasFalseIndex := r.hasData && v.falseIndex(t, a.job, r.data) != ""
		if (isWrong || hasFalseIndex) && a.role == step.TaskAssigned {
			wrong++
		}
		isExposed := a.role == step.TaskProbed && (isWrong || hasFalseIndex) || a.role == step.TaskAssigned && a.isOverruled(r, hasFalseIndex)
		isExposed = isExposed || isWrong && a.isTested(r)
		if isExposed && r.timely && r.hasData && v.signed(a, r) {
			v.checkConvicted(a, r, end, hasFalseIndex && !isWrong)
		}
	}
	return wrong
}
