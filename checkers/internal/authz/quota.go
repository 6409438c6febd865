package authz

import (
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// quotas tells how near anybody came to her allowance, in the sets that the hosts hold together (SEC-2; I16).
func (p *Policy) quotas(union []container.Bitset) string {
	var most, allowance uint64
	void, kept := 0, 0
	for n, s := range p.Spaces {
		if s.Quota == 0 {
			continue
		}
		v, effective := s.AuthorizeSet(union[n]), map[decode.Key]uint64{}
		for _, o := range s.Charged(union[n]) {
			if v.OverQuota.Has(o.Index) {
				void, kept = void+1, kept+len(o.Bytes)
			} else if !v.IsVoid(o) {
				effective[o.Author] += uint64(len(o.Bytes))
			}
			if effective[o.Author] > most {
				most, allowance = effective[o.Author], s.Allowance(v.RightsOps)
			}
		}
	}
	if allowance == 0 {
		return ""
	}
	p.Metric("most bytes of one identity that take effect", float64(most), "B")
	p.Metric("allowance of that identity", float64(allowance), "B")
	p.Metric("writes void by a quota", float64(void), "")
	p.Metric("bytes void by a quota", float64(kept), "B")
	return ", " + report.Counts(int(most), "bytes of one identity in effect", int(min(allowance, math.MaxInt)), "allowed", void, "writes void by a quota")
}
