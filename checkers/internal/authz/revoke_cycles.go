package authz

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// resolutions tells what became of revokes in the sets that the hosts hold together; nothing where all bind and none met another.
func (p *Policy) resolutions(union []container.Bitset) (told string) {
	void, spared := 0, 0
	var cycles, out [model.PowerResolver + 1]int
	for n, s := range p.Spaces {
		if len(s.Revokes) == 0 {
			continue
		}
		v, resolver := s.AuthorizeSet(union[n]), s.RightsOps[0].Charter.Resolver
		harsh := v.Strictest()
		for _, i := range union[n].Members() {
			if o := s.Ops[i]; o.Rights != nil && o.Rights.Revoke && v.IsVoid(o) {
				void++
			} else if harsh.IsVoid(o) && !v.IsVoid(o) {
				spared++
			}
		}
		cycles[resolver] += len(v.Cycles)
		for _, who := range decode.SortedKeys(s.Revokes) {
			if len(v.Cycles) > 0 && v.RoleIn(v.RightsOps)(who) == 0 {
				out[resolver]++
			}
		}
	}
	if void > 0 {
		p.Metric("revokes void", float64(void), "")
		p.Metric("operations that void revokes spared", float64(spared), "")
		told = ", " + report.Counts(void, "revokes void", spared, "operations spared by that")
	}
	for resolver, name := range [...]string{model.StrongRemovalResolver: "strong removal", model.SeniorityResolver: "seniority", model.PowerResolver: "power"} {
		if cycles[resolver] > 0 {
			p.Metric("cycles broken by "+name, float64(cycles[resolver]), "")
			p.Metric("people out under "+name, float64(out[resolver]), "")
			told += "; by " + name + " " + report.Counts(cycles[resolver], "cycles broken", out[resolver], "people out")
		}
	}
	return told
}
