package authz

import (
	"fmt"
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// measureQuotas adds metrics on the largest quota use in the union of the honest replicas (SEC-2; I16), and returns
// their part of the verdict's sentence.
func (p *Policy) measureQuotas(union []container.Bitset) string {
	var largest, allowance uint64
	excessWrites, excessBytes := 0, 0
	for n, s := range p.History.Spaces {
		if s.Quota == 0 {
			continue
		}
		authz, effective := s.AuthorizeSet(union[n]), map[decode.Key]uint64{}
		for _, o := range s.Charged(union[n]) {
			if authz.OverQuota.Has(o.Index) {
				excessWrites, excessBytes = excessWrites+1, excessBytes+len(o.Bytes)
			} else if !authz.IsVoid(o) {
				effective[o.Author] += uint64(len(o.Bytes))
			}
			if effective[o.Author] > largest {
				largest, allowance = effective[o.Author], s.Allowance(authz.RightsOps)
			}
		}
	}
	if allowance == 0 {
		return ""
	}
	p.Metric("most bytes of one identity that take effect", float64(largest), "B")
	p.Metric("allowance of that identity", float64(allowance), "B")
	p.Metric("writes void by a quota", float64(excessWrites), "")
	p.Metric("bytes void by a quota", float64(excessBytes), "B")
	return fmt.Sprintf(", largest quota use %d of %d bytes, %d writes over quota",
		largest, min(allowance, math.MaxInt), excessWrites)
}
