package model

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// DefectWhileResigning returns the known defect that explains a denial during its user's resignation, or nil.
func (b *History) DefectWhileResigning(denied *Request) *truth.KnownGap {
	decidedAt := denied.RepliedAt
	if denied.Signed != nil {
		decidedAt = denied.Signed.At
	}
	for _, r := range b.Requests {
		resigns := r.Kind == "demote" && slices.Contains(r.Named, denied.Identity)
		isSameTab := r.Host == denied.Host && r.Life == denied.Life
		isPending := r.At <= decidedAt && (r.FirstStatus == 0 || r.RepliedAt >= decidedAt)
		if resigns && isSameTab && isPending {
			return truth.GapIn(b.Truth.Host(r.Host), r.Life, truth.DeniesWhileResigning)
		}
	}
	return nil
}
