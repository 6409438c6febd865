package model

import "github.com/lifegraph-os/lgos-sim/checkers/internal/decode"

// SetAt returns the causal past of a version, including its heads, authorized within that set alone. It returns nil
// unless every head is an admissible operation of the space.
func (s *Space) SetAt(version []decode.Key) *OpSet {
	var after Operation
	for _, id := range version {
		if s.byID[id] == nil {
			return nil
		}
		after.Parents = append(after.Parents, s.byID[id])
	}
	set := &OpSet{Space: s, Members: s.PastOf(&after)}
	for _, i := range set.Members.Members() {
		set.Ops = append(set.Ops, s.Ops[i])
	}
	set.Authz = s.AuthorizeSet(set.Members)
	return set
}
