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

// checkScopedGrants checks expiry against true time, which no node knows: if most timekeepers are honest and no fault
// moves clocks, each scoped grant ends on time and no honest timekeeper attests a future time (APP-SUB; I21). It adds
// the metrics of scoped grants and returns their part of the verdict's sentence.
func (p *Policy) checkScopedGrants(end time.Duration, union []container.Bitset) string {
	grants, ended, writes, invalidated := 0, 0, 0, 0
	for n, s := range p.History.Spaces {
		if len(s.ScopedGrants) == 0 {
			continue
		}
		authz, excuse := s.AuthorizeSet(union[n]), p.timekeepingExcuse(s)
		for _, r := range s.ScopedGrants {
			if !authz.RightsOps.Has(r.Number) {
				continue
			}
			expired := authz.Expired(&r.Terms, model.GrantUse{})
			if grants++; expired {
				ended++
			}
			if r.Terms.Until > 0 && r.Op.Honest {
				p.checkExpiry(r, expired, excuse, end)
			}
		}
		for _, i := range union[n].Members() {
			o := s.Ops[i]
			if o.Kind == model.TimeKind && o.Honest {
				p.checkAttestedTime(o, excuse)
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
func (p *Policy) checkExpiry(grant *model.RightsOp, expired bool, excuse string, end time.Duration) {
	until, prop := p.History.Truth.FromUnixMS(grant.Terms.Until), p.props.grantExpiry
	switch {
	case expired:
		prop.Check()
	case excuse != "":
		prop.Skip(excuse)
	case !p.History.Truth.InCore(grant.Op.Host):
		prop.Skip(truth.SkipNotInCore)
	case p.coreLacksTimekeepers(grant.Op.Space):
		prop.Skip(truth.SkipNoCoreQuorum)
	case p.History.Truth.Due(max(until, grant.Op.At)+p.History.Truth.Spread(), 0) >= end:
		prop.Skip("not due by the end")
	default:
		prop.Check()
		prop.Fail(report.At(end).Ops(grant.Op.ID),
			"operation %s granted a right until %v, and it never expired: no majority of timekeepers attested that time",
			grant.Op, until)
	}
}

// coreLacksTimekeepers reports whether lasting faults leave a space without an honest majority of its timekeepers.
func (p *Policy) coreLacksTimekeepers(s *model.Space) bool {
	outside := map[decode.Key]bool{}
	for i := range p.History.Truth.Hosts {
		if !p.History.Truth.InCore(sim.HostID(i + 1)) {
			outside[p.History.Truth.Hosts[i].Identity] = true
		}
	}
	timekeepers := s.RightsOps[0].Timekeepers
	left := container.CountFunc(timekeepers, func(id decode.Key) bool { return p.History.Identities[id] && !outside[id] })
	return 2*left <= len(timekeepers)
}

// checkAttestedTime checks that an honest timekeeper's attestation is not ahead of true time.
func (p *Policy) checkAttestedTime(o *model.Operation, excuse string) {
	if excuse != "" {
		p.props.truthfulTime.Skip(excuse)
		return
	}
	p.props.truthfulTime.Check()
	if attested, latest := p.History.Truth.FromUnixMS(o.Rights.Tick), o.At+time.Second; attested > latest {
		p.props.truthfulTime.Fail(report.At(o.At, o.Host).Ops(o.ID).Want("at most %v", latest).Got("%v", attested),
			"host %d attested a time in the future", o.Host)
	}
}

// timekeepingExcuse returns why the attested time of a space cannot be relied on, or "" if it can.
func (p *Policy) timekeepingExcuse(s *model.Space) string {
	timekeepers := s.RightsOps[0].Timekeepers
	honest := container.CountFunc(timekeepers, func(id decode.Key) bool { return p.History.Identities[id] })
	switch {
	case 2*honest <= len(timekeepers):
		return "no honest timekeeper majority"
	case p.History.Truth.HasClockFaults():
		return "clock fault"
	}
	return ""
}
