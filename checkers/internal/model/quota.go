package model

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// HasQuota reports whether a quota may apply to an identity. What it writes as an owner is exempt.
func (s *Space) HasQuota(who decode.Key) bool {
	return s.Quota > 0 && !s.alwaysOwner(who)
}

// Charges reports whether an operation counts against its author's quota, if it has one. Rights operations do not, nor,
// under a charter of version 2, do key shares without mutations.
func (s *Space) Charges(o *Operation) bool {
	isShare := o.Kind == privateShareKind || s.Sealed() && o.Kind == shareKind
	freeShare := isShare && s.notUnderFirstVersion(o) && !s.history.hasMutations(o)
	return !strings.HasPrefix(o.Kind, "rights.") && o.Kind != "space.create" && !freeShare && !o.ByOwner
}

func (b *History) hasMutations(o *Operation) bool {
	var inside body
	return b.CBOR.Unmarshal(o.RawBody, &inside) != nil || len(inside.Mutations) > 0
}

// addsQuota reports whether a rights operation delegates the right to write under a quota. Each delegate gets a quota
// of its own.
func (s *Space) addsQuota(r *RightsOp) bool {
	return s.Quota > 0 && r.Kind == DelegateKind && r.Roles[r.Named[0]] >= RoleMember
}

// Allowance returns how many bytes an identity may have written before a write that follows these rights operations:
// one quota for each epoch from 0 on.
func (s *Space) Allowance(rightsOps container.Bitset) uint64 {
	most := s.Quota
	for _, r := range s.endings {
		switch {
		case r.Kind != EpochKind || !rightsOps.Has(r.Number):
		case r.Tick >= math.MaxUint64/s.Quota:
			return math.MaxUint64
		default:
			most = max(most, s.Quota*(r.Tick+1))
		}
	}
	return most
}

// chainOverQuota reports whether the earlier writes of an operation's chain have used up its allowance.
func (s *Space) chainOverQuota(o *Operation) bool {
	if !s.HasQuota(o.Author) || !s.Charges(o) {
		return false
	}
	spent := 0
	for x := o; x.Header.Seq > 1; {
		if x = x.Parents[0]; s.Charges(x) {
			spent += x.Size
		}
	}
	return uint64(spent) >= s.Allowance(o.RightsPast)
}

// Charged returns the writes in a set that count against a quota.
func (s *Space) Charged(members container.Bitset) (writes []*Operation) {
	if s.Quota == 0 {
		return nil
	}
	for _, i := range members.Members() {
		if o := s.Ops[i]; s.HasQuota(o.Author) && s.Charges(o) {
			writes = append(writes, o)
		}
	}
	return writes
}

// withQuota returns the result for one of the sets that share v. In it a write is also invalidated if its author's
// earlier writes, ordered by (height, clock, id), have used up its allowance.
func (v *AuthzResult) withQuota(members container.Bitset) *AuthzResult {
	writes := v.space.Charged(members)
	if writes == nil {
		return v
	}
	slices.SortFunc(writes, func(a, b *Operation) int {
		return cmp.Or(cmp.Compare(v.Chain.Height(a), v.Chain.Height(b)), compareClocks(a, b))
	})
	w := *v
	w.charged = writes
	w.memo, w.QuotaSpent = nil, map[decode.Key]uint64{}
	for _, o := range writes {
		if w.QuotaSpent[o.Author] >= v.space.Allowance(o.RightsPast) {
			w.OverQuota.Add(o.Index)
		}
		w.QuotaSpent[o.Author] += uint64(o.Size)
	}
	return &w
}

func compareClocks(a, b *Operation) int {
	return cmp.Or(cmp.Compare(a.Header.Clock, b.Header.Clock), bytes.Compare(a.ID[:], b.ID[:]))
}

// mayExceedQuota returns the writes that exceed the quota in some subset. A subset may lack checkpoints, and then puts
// writes of a greater height first if their clocks are lower.
func (v *AuthzResult) mayExceedQuota() container.Bitset {
	if len(v.Chain) < 2 {
		return v.OverQuota
	}
	var over container.Bitset
	for i, o := range v.charged {
		spent := uint64(0)
		for j, x := range v.charged {
			if x.Author == o.Author && (j < i || compareClocks(x, o) < 0) {
				spent += uint64(x.Size)
			}
		}
		if spent >= v.space.Allowance(o.RightsPast) {
			over.Add(o.Index)
		}
	}
	return over
}
