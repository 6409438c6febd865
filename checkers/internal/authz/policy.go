// Package authz checks authorization: that nodes admit and invalidate the right operations, agree with each other,
// accuse no honest device, and detect equivocation.
package authz

import (
	"math"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// roleChecksPerSample caps the replicas that one sample asks for their role table, which is long in a space with many
// members. The replicas take turns, and at the end all are asked.
const roleChecksPerSample = 200

// Policy derives rights from the operations alone and compares the nodes with the result: no unauthorized operation is
// in an honest journal, no authorized one was refused, roles and invalidated operations are as the rules say, and no
// write that an application forbids has an effect (SEC-1, SEC-2, APP-SUB; I12, I16, I18 to I21).
type Policy struct {
	report.Builder
	History  *model.History
	props    policyProperties
	requests requestChecker
	watches  map[model.RequestID][]byte // the last reply to each view_invalidated

	refused     map[decode.Key]*refusal // by the hash of the bytes
	misdirected map[decode.Key]*refusal // likewise: refusals that may concern only the frame
	decided     map[decode.Key]bool     // operations whose admission has been checked
	vetted      container.Bitset        // those of them that were valid, by number, which saves a lookup for each set
	undecidable map[decode.Key]bool     // operations that a replica had without their bytes or their parents
	roleOffset  int                     // the replica at which the next sample's role checks start

	admitted, roleTables, invalidationLists, refusals, denied int
}

// NewPolicy returns the policy checker.
func NewPolicy(h *model.History) *Policy {
	p := &Policy{
		Builder: report.Builder{CheckerName: "policy"}, History: h,
		refused: map[decode.Key]*refusal{}, misdirected: map[decode.Key]*refusal{},
		decided: map[decode.Key]bool{}, undecidable: map[decode.Key]bool{},
		watches: map[model.RequestID][]byte{},
	}
	p.props = report.Declare(&p.Builder, declarePolicyProperties)
	p.requests = newRequestChecker(h, &p.props)
	return p
}

// Wants implements sim.Checker.
func (p *Policy) Wants() sim.Kinds { return p.History.WantedEvents() }

// Observe implements sim.Checker.
func (p *Policy) Observe(e *sim.Event) {
	p.History.Record(e)
	switch e.Kind {
	case sim.OnNote:
		if n := e.Effect.(*step.Note); n.Kind == step.NoteRefused {
			p.onRefusal(e, n)
		} else if o := p.History.LastNotedOp; n.Kind == step.NoteAuthored && o != nil && o.Honest {
			p.requests.onSigned(o, p.History.RequestOf(o), p.History.SpaceByID[decode.ToKey(o.Header.Space)])
		} else if in := model.AgentRequest(e); in != nil {
			p.onRequest(e.Host, in)
		}
	case sim.OnRequest:
		p.onRequest(e.Host, e.Input.(*step.Request))
	case sim.OnReply:
		p.recordLossView(e)
		if reply := e.Effect.(*step.Reply); reply.Status == step.Denied && p.History.Truth.Host(e.Host).Honest {
			p.denied++
			if r := p.History.RequestByID[model.RequestID{Host: e.Host, ID: reply.Request}]; r != nil {
				p.requests.onDenied(r, p.History.SpaceByID[r.Space], e.Key.At)
			}
		}
	case sim.OnBoot, sim.OnCrash:
		p.requests.onHostDown(e.Host, p.History.Spaces)
	}
}

func (p *Policy) onRequest(h sim.HostID, in *step.Request) {
	if r := p.History.RequestByID[model.RequestID{Host: h, ID: in.ID}]; r != nil {
		p.requests.onRequest(r, p.History.SpaceByID[r.Space])
	}
}

// Sample implements sim.Checker.
func (p *Policy) Sample(at time.Duration, v sim.View) {
	p.checkSnapshot(p.History.TakeSnapshot(at, v, false), v, roleChecksPerSample, ruleChecksPerSample)
}

// checkSnapshot checks every replica of a snapshot, and the roles of at most maxRoleChecks of them. It applies
// the domain rules to at most ruleBudget operations.
func (p *Policy) checkSnapshot(s *model.Snapshot, v sim.View, maxRoleChecks, ruleBudget int) {
	for _, k := range s.Replicas {
		if k.Set == nil {
			p.props.skipInvalidation(skipUnreadable)
			continue
		}
		p.Checked++
		p.checkAdmitted(s.At, k)
		p.checkInvalidated(s.At, k, v)
		p.requests.onSample(k, p.History.ActorAt(k.Host, s.At))
	}
	for i := range s.Replicas {
		k := s.Replicas[(i+p.roleOffset)%len(s.Replicas)]
		p.checkDomainRules(s.At, k, v, &ruleBudget)
		switch {
		case k.Set == nil:
			p.props.skipRoles(skipUnreadable)
		case i >= maxRoleChecks:
			p.props.skipRoles("sampling cap")
		default:
			p.checkRoles(s.At, k, v)
		}
	}
	p.roleOffset += roleChecksPerSample
}

// Verdict implements sim.Checker.
func (p *Policy) Verdict(end sim.End) sim.Verdict {
	p.checkSnapshot(p.History.TakeSnapshot(end.At, end.View, true), end.View, math.MaxInt, math.MaxInt)
	p.countAdmissions()
	p.requests.skipUnsampled()
	p.checkDenials()
	p.checkRemovals()
	p.checkSealedPolicies()
	p.checkRefusals()
	p.checkAuthors()
	p.checkDeviceKeys()
	p.Metric("operations admitted", float64(p.admitted), "")
	p.Metric("refusals", float64(p.refusals), "")
	p.Metric("operations refused, each copy once", float64(len(p.refused)), "")
	p.Metric("requests denied", float64(p.denied), "")
	p.Metric("denials held to what the host knew", float64(p.requests.denialsChecked), "")
	p.Metric("acceptances held to what the host knew", float64(p.requests.acceptancesChecked), "")
	p.Metric("denials of which too little is known", float64(p.requests.denialsSkipped), "")
	last := p.History.TakeSnapshot(end.At, end.View, true)
	union, inCore := p.History.HonestUnion(last), p.History.CoreUnion(last)
	p.checkAllowedWork(end, union)
	p.checkLossReports(end)
	details := p.measureRevocations(union) + p.checkScopedGrants(end.At, union, inCore) + p.measureQuotas(union)
	return p.Build(end, report.Counts(p.admitted, "admitted operations checked", p.invalidationLists, "invalidation lists",
		p.roleTables, "role tables", p.refusals, "refusals")+details)
}
