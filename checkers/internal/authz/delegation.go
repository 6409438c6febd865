package authz

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// expiries judges by the true time, which no node knows: where most timekeepers are honest and their clocks were left alone, each pass ends
// in time, and no honest one attests what is yet to come (APP-SUB; I21). It tells what became of passes.
func (p *Policy) expiries(end time.Duration, union []container.Bitset) string {
	passes, over, used, void := 0, 0, 0, 0
	for n, s := range p.Spaces {
		if len(s.ScopedGrants) == 0 {
			continue
		}
		v := s.AuthorizeSet(union[n])
		for _, r := range s.ScopedGrants {
			if !v.RightsOps.Has(r.Number) {
				continue
			}
			if passes++; v.Expired(&r.Terms, model.GrantUse{}) {
				over++
			} else if due := p.Truth.FromUnixMS(r.Terms.Until); r.Terms.Until > 0 && r.Op.Honest && p.punctual(s) && p.Truth.Due(max(due, r.Op.At)+p.Truth.Spread(), 0) < end {
				p.Fail(end, "", "operation %s gives a right until %v, which has not lapsed: most timekeepers have not attested that time", r.Op, due)
			}
		}
		for _, i := range union[n].Members() {
			o := s.Ops[i]
			if o.Kind == model.TimeKind && o.Honest && p.punctual(s) && p.Truth.FromUnixMS(o.Rights.Tick) > o.At+time.Second {
				p.Fail(o.At, "", "host %d attests the time %v at %v", o.Host, p.Truth.FromUnixMS(o.Rights.Tick), o.At)
			}
			if o.Rights == nil && v.Granted(o.RightsPast)(o.Author) < model.RoleMember {
				if used++; v.IsVoid(o) {
					void++
				}
			}
		}
	}
	if passes == 0 {
		return ""
	}
	p.Metric("passes", float64(passes), "")
	p.Metric("passes lapsed", float64(over), "")
	p.Metric("writes by passes", float64(used), "")
	p.Metric("writes by passes, void", float64(void), "")
	return ", " + report.Counts(passes, "passes", over, "lapsed", used, "writes by them", void, "of these void")
}

// punctual tells whether most timekeepers of a space are honest, and no fault moves clocks.
func (p *Policy) punctual(s *model.Space) bool {
	keepers := s.RightsOps[0].Timekeepers
	return 2*container.CountFunc(keepers, func(who decode.Key) bool { return p.Identities[who] }) > len(keepers) && !p.Truth.HasClockFaults()
}
