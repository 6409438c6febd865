package model

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Space is what follows from the admissible operations of one space, whoever holds them.
type Space struct {
	ID           decode.Key
	Number       int
	Genesis      decode.Key
	Quota        uint64       // as the genesis has it
	Ops          []*Operation // causes before effects
	RightsOps    []*RightsOp
	Grants       map[decode.Key][]*RightsOp
	Revokes      map[decode.Key][]*RightsOp
	ScopedGrants []*RightsOp // which are not among the grants
	ends         []*RightsOp // recalls, times and epochs
	rulings      map[string]*AuthzResult
	seqs         map[ChainSeq]*Operation
	ForkedSeqs   []*forked
	Epochs       []*KeyEpoch // of a sealed space, as they were learned
}

type ChainSeq struct {
	Chain decode.ChainID
	Seq   uint64
}

// forked is a chain of which two operations with one seq are known.
type forked struct {
	chain  decode.ChainID
	number int
	seqs   []uint64
	twins  [][]*Operation // for each of seqs
}

func newSpace(id decode.Key, number int) *Space {
	return &Space{
		ID: id, Number: number, Grants: map[decode.Key][]*RightsOp{}, Revokes: map[decode.Key][]*RightsOp{}, rulings: map[string]*AuthzResult{},
		seqs: map[ChainSeq]*Operation{},
	}
}

// add takes in an admissible operation whose causes are all in.
func (s *Space) add(o *Operation) {
	o.Index = len(s.Ops)
	s.Ops = append(s.Ops, o)
	if r := o.Rights; r != nil {
		r.Number = len(s.RightsOps)
		s.RightsOps = append(s.RightsOps, r)
		r.past = s.PastOf(o)
		if s.file(r); r.Genesis {
			s.Quota = r.quota
		}
	}
	at := ChainSeq{o.Chain, o.Header.Seq}
	if first := s.seqs[at]; first != nil {
		s.fork(first, o)
	} else {
		s.seqs[at] = o
	}
}

func (s *Space) file(r *RightsOp) {
	by := s.Grants
	switch {
	case r.pass():
		s.ScopedGrants = append(s.ScopedGrants, r)
		return
	case r.EndsGrants():
		s.ends = append(s.ends, r)
		return
	case r.Revoke:
		by = s.Revokes
	}
	for _, who := range r.Named {
		by[who] = append(by[who], r)
	}
}

// HasScopedGrant tells whether somebody was ever given a pass.
func (s *Space) HasScopedGrant(who decode.Key) bool {
	return slices.ContainsFunc(s.ScopedGrants, func(r *RightsOp) bool { return r.Roles[who] > 0 })
}

// Identities are all who were ever given a role, ascending.
func (s *Space) Identities() []decode.Key {
	all := map[decode.Key]int{}
	for _, r := range s.RightsOps {
		if !r.Revoke && !r.EndsGrants() {
			maps.Copy(all, r.Roles)
		}
	}
	return decode.SortedKeys(all)
}

// MayHaveVoidOps tells whether anything but a fork may have made an operation void.
func (s *Space) MayHaveVoidOps() bool { return len(s.Revokes)+len(s.ends) > 0 || s.Quota > 0 }

// fork records that two operations have one chain and seq.
func (s *Space) fork(first, o *Operation) {
	var f *forked
	for _, k := range s.ForkedSeqs {
		if k.chain == o.Chain {
			f = k
		}
	}
	if f == nil {
		f = &forked{chain: o.Chain, number: len(s.ForkedSeqs)}
		s.ForkedSeqs = append(s.ForkedSeqs, f)
	}
	for i, q := range f.seqs {
		if q == o.Header.Seq {
			f.twins[i] = append(f.twins[i], o)
			return
		}
	}
	f.seqs = append(f.seqs, o.Header.Seq)
	f.twins = append(f.twins, []*Operation{first, o})
}

// PastOf are the operations in the causal past of one, by index.
func (s *Space) PastOf(o *Operation) container.Bitset {
	past := make(container.Bitset, (len(s.Ops)+63)/64)
	todo := append([]*Operation(nil), o.Parents...)
	for len(todo) > 0 {
		c := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		if c.Index >= 0 && !past.Has(c.Index) {
			past.Add(c.Index)
			todo = append(todo, c.Parents...)
		}
	}
	return past
}

// Forks are the forks that a set of operations shows.
func (s *Space) Forks(members container.Bitset) []Fork {
	var all []Fork
	for _, f := range s.ForkedSeqs {
		found := Fork{Chain: f.chain, number: f.number}
		for i, seq := range f.seqs {
			n := 0
			for _, o := range f.twins[i] {
				if members.Has(o.Index) {
					n++
				}
			}
			if n > 1 && (found.Seq == 0 || seq < found.Seq) {
				found.Seq = seq
			}
		}
		if found.Seq != 0 {
			all = append(all, found)
		}
	}
	return all
}

// AuthorizeSet is the verdict over some of the space's operations, and the genesis, which every host is given.
func (s *Space) AuthorizeSet(members container.Bitset) *AuthzResult {
	var rules container.Bitset
	for _, r := range s.RightsOps {
		if r.Genesis || members.Has(r.Op.Index) {
			rules.Add(r.Number)
		}
	}
	return s.Authorize(rules, s.Forks(members)).over(members)
}

// RevokedBefore tells whether anybody may have known at an instant that somebody lost a right.
func (s *Space) RevokedBefore(at time.Duration) bool {
	return slices.ContainsFunc(s.RightsOps, func(r *RightsOp) bool { return (r.Revoke || r.EndsGrants()) && (!r.Op.Honest || r.Op.At <= at) })
}

// RoleAt gives the roles by the causal past of an operation, with the forks that this shows.
func (s *Space) RoleAt(o *Operation, past container.Bitset) func(decode.Key) int {
	return s.Authorize(o.RightsPast, s.Forks(past)).RoleIn(o.RightsPast)
}

// CountStable counts the operations of a set, given by index, that are stable in it.
func (s *Space) CountStable(members container.Bitset) int {
	stable, signed := members.Members(), map[decode.Key][]*Operation{}
	for _, i := range stable {
		o := s.Ops[i]
		signed[o.Author] = append(signed[o.Author], o)
	}
	v := s.AuthorizeSet(members)
	role := v.RoleIn(v.RightsOps)
	for _, who := range s.Identities() {
		if len(stable) > 0 && role(who) >= RoleMember {
			seen := s.PastOf(&Operation{Parents: signed[who]})
			stable = slices.DeleteFunc(stable, func(i int) bool { return !seen.Has(i) })
		}
	}
	return len(stable)
}

// PossiblyVoidAuthors are those whose operations may be void somewhere: who lost rights, and who has them from such a one or by a
// chain that forked.
func (s *Space) PossiblyVoidAuthors() map[decode.Key]bool {
	list := map[decode.Key]bool{}
	for before := -1; before != len(list); {
		before = len(list)
		for _, r := range s.RightsOps {
			forks := slices.ContainsFunc(s.ForkedSeqs, func(f *forked) bool { return f.chain == r.Op.Chain })
			for _, who := range r.Named {
				if r.Revoke || r.pass() || s.HasQuota(who) || forks || list[r.Op.Author] || r.Roles[who] < RoleMember && !r.Genesis {
					list[who] = true
				}
			}
		}
	}
	return list
}
