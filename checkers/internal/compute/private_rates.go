package compute

import (
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// rateTests are the statistical checks of a run. Each is a likelihood-ratio test of yes-or-no trials whose probabilities
// may differ and may depend on the past. While the node is right, a ratio has an expectation of at most 1, so by Markov's
// inequality it exceeds 1/α with a probability of at most α. Fewer than testsPerRun tests share odds of one in a million.
//
// The hypotheses are:
//   - A result is audited with the probability that its task states. Under adaptive replication only the lower bound is tested.
//   - No identity wins a draw with a probability above 1/n, where n honest identities were certainly eligible and not taken for absent.
//   - If a share f of the eligible identities is Byzantine, a task's first result is wrong with a probability of at most collusion(m,
//     f) for a quorum of m. Bisection counts as m = 2. Under the other strategies an unaudited result is wrong with a probability of
//     at most f.
type rateTests struct {
	audits, excess [3]trials // too few and too many, by strategy
	wrong          trials
}

const (
	testsPerRun = 10 // the lottery is one, which its identities share
	oddsPerTest = 1e6 * testsPerRun
	warmUp      = 10 // results in a row before adaptive replication trusts a worker
	drawDensity = 32 // with n workers, the draws of one task in 1+n/drawDensity are tested
)

// auditing lists the strategies that check a worker by chance.
func auditing() []string {
	return []string{model.VerifyAdaptive, model.VerifySpotCheck, model.VerifyValidator}
}

// trials tests a hypothesis against three alternatives, from slight to gross. Their mean is the test's ratio.
type trials struct {
	ratios   [3]bigFloat
	n, yes   int
	expected float64
}

// bigFloat is a product of many factors. The zero value is 1. Only exactly rounded operations are used, so that it is
// the same on every architecture.
type bigFloat struct {
	fraction float64
	exponent int
	set      bool
}

func (b *bigFloat) multiply(x float64) {
	if !b.set {
		b.fraction, b.set = 1, true
	}
	fraction, exponent := math.Frexp(b.fraction * x)
	b.fraction, b.exponent = fraction, b.exponent+exponent
}

func (t *trials) count(yes bool, p float64) {
	if t.n, t.expected = t.n+1, t.expected+p; yes {
		t.yes++
	}
}

// atLeast adds a trial that must succeed with a probability of at least p. The alternatives are fractions of p. The
// ratio does not depend on p if the trial succeeds.
func (t *trials) atLeast(yes bool, p float64) {
	t.count(yes, p)
	p = min(p, 1-0x1p-40)
	for i, fraction := range [...]float64{0.8, 0.5, 0.02} {
		if yes {
			t.ratios[i].multiply(fraction)
		} else {
			t.ratios[i].multiply((1 - float64(fraction*p)) / (1 - p))
		}
	}
}

// atMost adds a trial that must succeed with a probability of at most p. The alternatives are multiples of its odds.
func (t *trials) atMost(yes bool, p float64) {
	t.count(yes, p)
	for i, multiple := range [...]float64{1.5, 3, 10} {
		ratio := 1 / (1 + float64((multiple-1)*p))
		if yes {
			ratio *= multiple
		}
		t.ratios[i].multiply(ratio)
	}
}

// rejected reports whether chance would explain the trials in fewer than one of so many runs.
func (t *trials) rejected(odds float64) bool {
	return slices.ContainsFunc(t.ratios[:], func(b bigFloat) bool {
		return math.Ldexp(b.fraction, b.exponent) > odds*float64(len(t.ratios))
	})
}

// endRound counts the decisions to audit that a round took. Every result counts as audited unless it was accepted
// unchecked, so that tasks which never settle cannot make audits look rare.
func (r *rateTests) endRound(t *task, unchecked bool) {
	i := slices.Index(auditing(), t.strategy())
	if i < 0 {
		return
	}
	audits := min(t.results, 1)
	if unchecked {
		audits = t.results - 1
	}
	if t.strategy() == model.VerifySpotCheck && t.audited {
		audits = max(audits, 1)
	}
	for range audits {
		r.audits[i].atLeast(true, t.spec.AuditRate())
	}
}

// checkAuditDecision counts a result that was accepted without an audit, and checks that chance could have allowed it.
func (v *privateTasks) checkAuditDecision(h *taskHost, s *settlement) {
	t := s.task
	i := slices.Index(auditing(), t.strategy())
	if i < 0 {
		return
	}
	rate := t.spec.AuditRate()
	if t.strategy() != model.VerifyAdaptive && len(t.settlements) == 1 && v.undisturbed(s) {
		v.rates.excess[i].atMost(t.audited, rate)
	}
	if s.checked != checkedNone || t.audited || len(s.supports) != 1 || t.results > 1 {
		return
	}
	if worker := s.supports[0]; t.strategy() == model.VerifyAdaptive {
		streak := h.accepted[spaceIdentity{t.space.ID, worker.identity}]
		if v.p.warmUp.Check(); streak < warmUp {
			v.p.warmUp.Fail(s.violation(worker.peer).Want("%d", warmUp).Got("%d", streak),
				"host %d accepted the result of host %d for task %s unchecked, after too few accepted results in a row", t.host, worker.peer, t)
			return
		}
		rate = max(rate, 1/float64(streak))
	}
	if rate == 1 {
		v.p.auditRate.Check()
		v.p.auditRate.Fail(s.violation(), "host %d accepted a result for task %s unchecked, although the task has every result checked", t.host, t)
		return
	}
	v.rates.audits[i].atLeast(false, rate)
}

// countAccepted updates the workers' streaks, of which the checker keeps an upper bound.
func (v *privateTasks) countAccepted(h *taskHost, s *settlement) {
	t := s.task
	for _, a := range s.attempts[s.round.first:] {
		if len(a.results) == 0 || a.peer == 0 {
			continue
		}
		r := a.results[0]
		who := spaceIdentity{t.space.ID, v.author(a, r)}
		if who.identity == (decode.Key{}) {
			who.identity = v.workerOf(a)
		}
		if t.strategy() == model.VerifyAdaptive && a.life == s.life && r.timely && r.hasData && t.comparator().differs(r, s.output) && v.signed(a, r) {
			delete(h.accepted, who)
		} else {
			put(&h.accepted, who, h.accepted[who]+1)
		}
	}
}

// sampleDraws decides whether the draws of a new round are tested. Testing one costs time in proportion to the workers.
func (v *privateTasks) sampleDraws(s *model.Space) bool {
	r := v.rosterOf(s)
	r.rounds++
	return r.rounds%(1+len(r.identities)/drawDensity) == 0
}

// testDraw adds a draw to the test of each identity: none may win with a probability above one in the eligible ones.
func (v *privateTasks) testDraw(h *taskHost, t *task, winner decode.Key, now time.Duration) {
	if t.spec == nil {
		v.p.fairLottery.Skip(skipNoSpec)
		return
	}
	if !t.sampled {
		v.p.fairLottery.Skip(skipSampled)
		return
	}
	isPresent := func(c *candidate) bool { return !h.mayBeChosenLast(t.space.ID, c, now) }
	r, eligible := v.rosterOf(t.space), container.CountFunc(v.pool(h, t, now, now), isPresent)
	t.badShare = max(t.badShare, float64(r.byzantine)/float64(max(r.byzantine+eligible, 1)))
	if eligible < 2 {
		// Only this draw is left out. The winner may have been the only choice, so its chance has no bound below 1. Counting
		// identities that are only possibly eligible would blame a fair lottery. checkDraw still checks that the winner is eligible.
		v.p.fairLottery.Skip("no bound: fewer than two workers known to be eligible")
		return
	}
	v.p.fairLottery.Check()
	if r.draws == nil {
		r.draws = make([]trials, len(r.identities))
	}
	for i, identity := range r.identities {
		r.draws[i].atMost(identity == winner, 1/float64(eligible))
	}
}

// collusion returns the probability that m workers who agree on a wrong output are drawn before m honest ones, if a
// share f of the workers collude: the sum over j < m of C(m-1+j, j) f^m (1-f)^j.
func collusion(m int, f float64) (p float64) {
	term := 1.0
	for range m {
		term *= f
	}
	for j := range m {
		p += term
		term = float64(term*(1-f)) * float64(m+j) / float64(j+1)
	}
	return min(p, 1)
}

// wrongChance bounds the probability that a task's first result is wrong, if a share f of the workers always lie alike.
func (t *task) wrongChance(f float64) float64 {
	audit := t.spec.AuditRate()
	switch t.spec.Verify {
	case model.VerifyQuorum:
		return collusion(t.spec.Needed(), f)
	case model.VerifyAdaptive:
		return float64((1-audit)*f) + float64(audit*collusion(2, f))
	case model.VerifyValidator:
		return (1 - audit) * f
	case model.VerifyBisection:
		return collusion(2, f)
	case model.VerifyFreivalds:
		return 0
	}
	return f // a spot check finds the worker out, but not this result
}

// testWrongRate adds a task to the test of the rate of wrong results. A lost attempt changes the odds, because honest
// workers may drop out more often than Byzantine ones, so a wrong result after one is not held against the requester.
func (v *privateTasks) testWrongRate(t *task) {
	switch p := v.p.wrongRate; {
	case len(t.settlements) == 0 || !v.History.HasByzantine:
	case t.spec == nil:
		p.Skip(skipNoSpec)
	case !t.settlements[0].round.sampled:
		p.Skip(skipSampled)
	case v.hasByzantineValidator(t.space):
		p.Skip("no bound: Byzantine validator")
	default:
		s := t.settlements[0]
		lost := slices.ContainsFunc(s.attempts, func(a *attempt) bool {
			return a.role != step.TaskProbed && a.peer != 0 && (len(a.results) == 0 || !a.results[0].timely)
		})
		p.Check()
		v.rates.wrong.atMost(s.wrong && !lost && !s.round.interrupted, t.wrongChance(s.round.badShare))
	}
}

// checkRates evaluates the statistical tests.
func (v *privateTasks) checkRates(end sim.End) {
	for _, t := range v.order {
		v.testWrongRate(t)
	}
	counts := func(t *trials, bound string, hosts ...sim.HostID) report.Violation {
		return report.At(end.At, hosts...).Want("%s about %.1f of %d", bound, t.expected, t.n).Got("%d", t.yes)
	}
	if t := &v.rates.wrong; t.rejected(oddsPerTest) {
		v.p.wrongRate.Fail(counts(t, "at most"), "requesters accepted more wrong results than chance explains")
	}
	for i, strategy := range auditing() {
		t := &v.rates.audits[i]
		if v.p.auditRate.CheckN(t.n); t.rejected(oddsPerTest) {
			v.p.auditRate.Fail(counts(t, "at least"), "requesters checked fewer results of %s tasks than chance explains", strategy)
		}
		t = &v.rates.excess[i]
		if v.p.auditCost.CheckN(t.n); t.rejected(oddsPerTest) {
			v.p.auditCost.Fail(counts(t, "at most"), "requesters checked more results of %s tasks than chance explains", strategy)
		}
	}
	for _, s := range v.History.Spaces {
		r := v.rosterOf(s)
		for i := range r.draws {
			if t := &r.draws[i]; t.rejected(oddsPerTest * float64(len(r.draws)*len(v.History.Spaces))) {
				h := v.hostOf(r.identities[i])
				v.p.fairLottery.Fail(counts(t, "at most", h).Space(s.ID),
					"identity %s of host %d won more draws than chance explains", decode.ShortID(r.identities[i]), h)
			}
		}
	}
}

// hostOf returns the first host of an identity, or 0.
func (v *privateTasks) hostOf(identity decode.Key) sim.HostID {
	for i := range v.History.Truth.Hosts {
		if v.History.Truth.Hosts[i].Identity == identity {
			return sim.HostID(i + 1)
		}
	}
	return 0
}
