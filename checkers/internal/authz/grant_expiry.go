package authz

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkScopedGrants checks expiry against true time, which no node knows: if most timekeepers are honest and their clocks
// are right, each scoped grant ends on time and no honest timekeeper attests a future time (APP-SUB; I21). It adds
// the metrics of scoped grants and returns their part of the verdict's sentence.
func (p *Policy) checkScopedGrants(end time.Duration, union, inCore []container.Bitset) string {
	grants, ended, writes, invalidated := 0, 0, 0, 0
	for n, s := range p.History.Spaces {
		if len(s.ScopedGrants) == 0 {
			continue
		}
		authz := s.AuthorizeSet(union[n])
		for _, r := range s.ScopedGrants {
			if !authz.RightsOps.Has(r.Number) {
				continue
			}
			expired := authz.Expired(&r.Terms, model.GrantUse{})
			if grants++; expired {
				ended++
			}
			if r.Terms.Until > 0 && r.Op.Honest {
				p.checkExpiry(r, expired, inCore[n], end)
			}
		}
		for _, i := range union[n].Members() {
			o := s.Ops[i]
			if o.Kind == model.TimeKind && o.Honest {
				p.checkAttestedTime(o)
			}
			if o.Rights == nil && authz.Granted(o.RightsPast)(o.Author) < model.RoleMember {
				if writes++; authz.IsVoid(o) {
					invalidated++
				}
			}
		}
	}
	if grants == 0 {
		return ""
	}
	p.Metric("passes", float64(grants), "")
	p.Metric("passes lapsed", float64(ended), "")
	p.Metric("writes by passes", float64(writes), "")
	p.Metric("writes by passes, void", float64(invalidated), "")
	return ", " + report.Counts(grants, "scoped grants", ended, "of them ended",
		writes, "writes under them", invalidated, "of those invalidated")
}

// checkExpiry checks that a time-limited grant has expired, if attestations of its end have had time to spread.
func (p *Policy) checkExpiry(grant *model.RightsOp, expired bool, inCore container.Bitset, end time.Duration) {
	ground := p.History.Truth
	until := ground.FromUnixMS(grant.Terms.Until)
	switch prop := p.props.grantExpiry; {
	case expired:
		prop.Check()
	case ground.Due(max(until, grant.Op.At)+ground.Spread(), 0) >= end:
		prop.Skip("not due by the end")
	default:
		prop.FailUnless(p.excuseLateExpiry(grant.Op, inCore, end), report.At(end).Ops(grant.Op.ID),
			"operation %s granted a right until %v, and it never expired: no majority of timekeepers attested that time",
			grant.Op, until)
	}
}

// excuseLateExpiry returns why no majority of timekeepers need have attested the end of a grant, or nil.
func (p *Policy) excuseLateExpiry(grant *model.Operation, inCore container.Bitset, end time.Duration) *report.Excuse {
	ground := p.History.Truth
	servesTrueTime := func(h sim.HostID) bool { return ground.InCore(h) && p.hasRightClock(h, end) }
	switch excuses := &p.props.excuses; {
	case !ground.InCore(grant.Host) && !inCore.Has(grant.Index):
		return excuses.strandedGrant
	case !p.hasTimekeeperMajority(grant.Space, ground.InCore):
		return excuses.noTimekeepers
	case !p.hasTimekeeperMajority(grant.Space, servesTrueTime):
		return excuses.wrongClocks
	}
	return nil
}

// checkAttestedTime checks that an honest timekeeper's attestation is not ahead of true time.
func (p *Policy) checkAttestedTime(o *model.Operation) {
	attested, latest := p.History.Truth.FromUnixMS(o.Rights.Tick), o.At+attestationLead
	if attested <= latest {
		p.props.truthfulTime.Check()
		return
	}
	excuse := p.props.excuses.wrongClocks.If(!p.hasRightClock(o.Host, o.At))
	p.props.truthfulTime.FailUnless(excuse, report.At(o.At, o.Host).Ops(o.ID).Want("at most %v", latest).Got("%v", attested),
		"host %d attested a time in the future", o.Host)
}

// hasRightClock reports whether no fault has made a host's wall clock wrong by a time.
func (p *Policy) hasRightClock(h sim.HostID, by time.Duration) bool {
	return p.History.Truth.Works(h, truth.WallClock, 0, by)
}

// hasTimekeeperMajority reports whether most timekeepers of a space are honest, and run only on hosts that pass a test.
func (p *Policy) hasTimekeeperMajority(s *model.Space, passes func(sim.HostID) bool) bool {
	failing := map[decode.Key]bool{}
	for i := range p.History.Truth.Hosts {
		if !passes(sim.HostID(i + 1)) {
			failing[p.History.Truth.Hosts[i].Identity] = true
		}
	}
	timekeepers := s.RightsOps[0].Timekeepers
	left := container.CountFunc(timekeepers, func(id decode.Key) bool { return p.History.Identities[id] && !failing[id] })
	return 2*left > len(timekeepers)
}
