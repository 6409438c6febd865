package model

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// HasQuota tells whether the space has a quota that holds for somebody: owners are free of it.
func (s *Space) HasQuota(who decode.Key) bool {
	return s.Quota > 0 && s.RightsOps[0].Roles[who] < RoleOwner
}

// multiplies tells whether a rule lends a right to write under a quota, of which each delegate has her own.
func (s *Space) multiplies(r *RightsOp) bool {
	return s.Quota > 0 && r.Kind == DelegateKind && r.Roles[r.Named[0]] >= RoleMember
}

// Allowance is the bytes that somebody may have written before a write that follows these rules: a quota for each epoch from 0 on.
func (s *Space) Allowance(rules container.Bitset) uint64 {
	most := s.Quota
	for _, r := range s.ends {
		switch {
		case r.Kind != EpochKind || !rules.Has(r.Number):
		case r.Tick >= math.MaxUint64/s.Quota:
			return math.MaxUint64
		default:
			most = max(most, s.Quota*(r.Tick+1))
		}
	}
	return most
}

// overdraws tells whether the writes before one in its chain have spent its allowance.
func (s *Space) overdraws(o *Operation) bool {
	if o.Rights != nil || !s.HasQuota(o.Author) {
		return false
	}
	spent := 0
	for x := o; x.Header.Seq > 1; {
		if x = x.Parents[0]; x.Rights == nil {
			spent += len(x.Bytes)
		}
	}
	return uint64(spent) >= s.Allowance(o.RightsPast)
}

// Charged are the writes among some operations that count against a quota.
func (s *Space) Charged(members container.Bitset) (writes []*Operation) {
	if s.Quota == 0 {
		return nil
	}
	for _, i := range members.Members() {
		if o := s.Ops[i]; o.Rights == nil && s.HasQuota(o.Author) {
			writes = append(writes, o)
		}
	}
	return writes
}

// over is the ruling for one of the sets that share it. There a write is also void if its author's earlier ones, by (clock, id), have spent
// its allowance.
func (v *AuthzResult) over(members container.Bitset) *AuthzResult {
	writes := v.space.Charged(members)
	if writes == nil {
		return v
	}
	slices.SortFunc(writes, func(a, b *Operation) int {
		return cmp.Or(cmp.Compare(a.Header.Clock, b.Header.Clock), bytes.Compare(a.ID[:], b.ID[:]))
	})
	w := *v
	w.memo, w.QuotaSpent = nil, map[decode.Key]uint64{}
	for _, o := range writes {
		if w.QuotaSpent[o.Author] >= v.space.Allowance(o.RightsPast) {
			w.OverQuota.Add(o.Index)
		}
		w.QuotaSpent[o.Author] += uint64(len(o.Bytes))
	}
	return &w
}
