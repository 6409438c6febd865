package model

import (
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
)

// The cut of each checkpoint is a set with a result of its own, in which the rights operations of the previous cut keep
// their verdicts. An operation has the verdict that the first cut with it gives.

// AuthorizeUnder returns the result for a set with these checkpoints, rights operations and forks.
func (s *Space) AuthorizeUnder(chain Chain, rightsOps container.Bitset, forks []Fork) *AuthzResult {
	if len(chain) < 2 {
		return s.Authorize(rightsOps, forks)
	}
	v := *s.authorizeAbove(s.authorizeCut(chain.Last()), rightsOps, forks)
	v.Chain = chain
	v.memo = nil
	return &v
}

// AdmissionUnder returns the result by which an operation is admitted that follows these checkpoints and rights
// operations. It ignores forks.
func (s *Space) AdmissionUnder(chain Chain, rightsOps container.Bitset) *AuthzResult {
	return s.admissionAfter(chain.Last(), rightsOps)
}

// admissionAfter is AdmissionUnder for the chain that ends at a checkpoint, which may be nil.
func (s *Space) admissionAfter(last *Checkpoint, rightsOps container.Bitset) *AuthzResult {
	return s.authorizeAbove(s.admissionOfCut(last), rightsOps, nil)
}

func (s *Space) admissionOf(o *Operation) *AuthzResult {
	return s.admissionAfter(s.lastByTerm(s.eligible(o.CheckpointsPast)), o.RightsPast)
}

// authorizeCut returns the result for the cut of a checkpoint, or nil at height 0.
func (s *Space) authorizeCut(c *Checkpoint) *AuthzResult {
	if c.Height > 0 && c.authz == nil {
		parent := s.authorizeCut(c.Parent)
		c.authz = s.authorizeAbove(parent, s.rightsOpsOfCut(c, parent), s.Forks(c.Cut))
	}
	return c.authz
}

// admissionOfCut is authorizeCut without forks. The checkpoint may be nil.
func (s *Space) admissionOfCut(c *Checkpoint) *AuthzResult {
	if c == nil {
		return nil
	}
	if c.Height > 0 && c.admission == nil {
		parent := s.admissionOfCut(c.Parent)
		c.admission = s.authorizeAbove(parent, s.rightsOpsOfCut(c, parent), nil)
	}
	return c.admission
}

// rightsOpsOfCut returns the rights operations that a checkpoint covers, given a result for its parent's cut, or nil.
func (s *Space) rightsOpsOfCut(c *Checkpoint, parent *AuthzResult) container.Bitset {
	if parent == nil {
		return s.rightsOpsIn(c.Cut)
	}
	rightsOps := slices.Clone(parent.RightsOps)
	for _, index := range c.Cut.MembersNotIn(c.Parent.Cut) {
		if r := s.Ops[index].Rights; r != nil {
			rightsOps.Add(r.Number)
		}
	}
	return rightsOps
}

// deciding returns the result that decides on an operation, apart from a quota.
func (v *AuthzResult) deciding(o *Operation) *AuthzResult {
	c := v.Chain.Covering(o)
	if c == nil || c.Height == 0 {
		return v
	}
	return v.space.authorizeCut(c)
}

func (v *AuthzResult) isFixed(r *RightsOp) bool {
	return v.fixed != nil && v.fixed.RightsOps.Has(r.Number)
}

// IsFinal reports whether a checkpoint of the set covers an operation.
func (v *AuthzResult) IsFinal(o *Operation) bool { return v.Chain.Covering(o) != nil }

// RightsOpsUnder returns the rights operations that some checkpoints cover.
func (s *Space) RightsOpsUnder(chain Chain) container.Bitset {
	if len(chain) < 2 {
		return nil
	}
	return s.authorizeCut(chain.Last()).RightsOps
}

// ChainsBetween returns the chains that a replica may have had between two of its own, without those that decide like
// the one before.
func (s *Space) ChainsBetween(first, last Chain) []Chain {
	chains := []Chain{first}
	start := sort.Search(min(len(first), len(last)), func(i int) bool { return first[i] != last[i] })
	if start < len(first) { // a conflict or a forced checkpoint
		chains = append(chains, first[:start])
	}
	for n := max(start, 1); n < len(last); n++ {
		if s.authorizeCut(last[n]) != s.authorizeCut(last[n-1]) {
			chains = append(chains, last[:n+1])
		}
	}
	return chains
}

// PassingChains returns the chains on other branches than the last, which a replica may have had on its way from one set of
// operations to another. A branch counts until the checkpoints that defeat it arrive.
func (s *Space) PassingChains(before, after container.Bitset, last Chain) (chains []Chain) {
	for _, c := range s.Checkpoints {
		isOnLast := int(c.Height) < len(last) && last[c.Height] == c
		if !isOnLast && c.isProvenIn(after) && !c.isProvenIn(before) {
			chains = append(chains, c.path())
		}
	}
	return chains
}
