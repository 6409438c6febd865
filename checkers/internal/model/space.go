package model

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Space indexes the admissible operations of one space, whichever hosts have them.
type Space struct {
	vocabulary *Vocabulary
	history    *History
	elements   elementStore
	Catalog    any // the index that package views keeps of all versions of the elements

	ID           decode.Key
	Number       int
	Genesis      decode.Key
	Quota        uint64                    // from the genesis
	Ops          []*Operation              // parents first
	byID         map[decode.Key]*Operation // the same
	RightsOps    []*RightsOp
	grants       map[decode.Key][]*RightsOp
	revokes      map[decode.Key][]*RightsOp
	ScopedGrants []*RightsOp                // these are not in grants
	demoted      []decode.Key               // those that a revocation with a remainder names
	endings      []*RightsOp                // recalls, times, epochs and acceptances
	successions  []*RightsOp                // appointments and departures
	acceptances  map[decode.Key][]*RightsOp // by author
	voidAuthors  map[decode.Key]bool        // see possiblyVoidAuthors; nil after each new operation
	authzCache   map[authzKey]*AuthzResult
	seqs         map[ChainSeq]*Operation
	ForkedSeqs   []*forkedChain
	Epochs       []*KeyEpoch   // of a sealed space, in the order of learning
	Checkpoints  []*Checkpoint // parents first
	forced       []*Checkpoint // those that owners have forced
	ancestry     ancestry
	invalidated  *spaceInvalidations // see invalidations
	upgrades     upgrades
	roomPasts    map[*Operation]container.Bitset // see follows

	checkpointByID map[decode.Key]*Checkpoint
	continuesRun   container.Bitset    // the checkpoints that do not begin a run, by number
	onTerms        map[decode.Key]bool // see HasScopedGrant
	hasPolicies    bool                // some rights operation states a policy
}

// ChainSeq is a position in a chain.
type ChainSeq struct {
	Chain decode.ChainID
	Seq   uint64
}

// forkedChain is a chain with two known operations at one position.
type forkedChain struct {
	chain    decode.ChainID
	number   int
	seqs     []uint64
	siblings [][]*Operation // for each of seqs
}

func newSpace(id decode.Key, number int) *Space {
	return &Space{
		checkpointByID: map[decode.Key]*Checkpoint{}, onTerms: map[decode.Key]bool{},
		ID: id, Number: number, grants: map[decode.Key][]*RightsOp{}, revokes: map[decode.Key][]*RightsOp{},
		acceptances: map[decode.Key][]*RightsOp{},
		authzCache:  map[authzKey]*AuthzResult{}, seqs: map[ChainSeq]*Operation{}, byID: map[decode.Key]*Operation{},
	}
}

// add appends an admissible operation whose parents have all been added.
func (s *Space) add(o *Operation) {
	o.Index = len(s.Ops)
	s.voidAuthors = nil
	s.Ops, s.byID[o.ID] = append(s.Ops, o), o
	if r := o.Rights; r != nil {
		r.Number = len(s.RightsOps)
		s.RightsOps = append(s.RightsOps, r)
		r.past = s.PastOf(o)
		if s.indexRightsOp(r); r.Genesis {
			s.Quota = r.quota
		}
	}
	s.addCheckpoint(o)
	at := ChainSeq{o.Chain, o.Header.Seq}
	if first := s.seqs[at]; first != nil {
		s.recordFork(first, o)
	} else {
		s.seqs[at] = o
	}
}

func (s *Space) indexRightsOp(r *RightsOp) {
	if len(r.Terms.Policy)+len(r.Remainder.Terms.Policy) > 0 {
		s.hasPolicies = true
	}
	if r.IsSuccession() {
		s.successions = append(s.successions, r)
	}
	if r.Kind == AcceptKind {
		s.acceptances[r.Op.Author] = append(s.acceptances[r.Op.Author], r)
	}
	for _, who := range r.Named {
		if r.isScoped() && r.Roles[who] > 0 || r.Revoke && r.Remainder.Terms.Narrow() {
			s.onTerms[who] = true
		}
	}
	by := s.grants
	switch {
	case r.isScoped():
		s.ScopedGrants = append(s.ScopedGrants, r)
		return
	case r.EndsGrants():
		s.endings = append(s.endings, r)
		return
	case r.Revoke:
		by = s.revokes
	}
	for _, who := range r.Named {
		by[who] = append(by[who], r)
		if r.Remainder.Role > 0 && !slices.Contains(s.demoted, who) {
			s.demoted = append(s.demoted, who)
		}
	}
}

// HasScopedGrant reports whether an identity was ever given a scoped grant, or demoted to a role on terms.
func (s *Space) HasScopedGrant(who decode.Key) bool { return s.onTerms[who] }

// Identities returns every identity that was ever given a role, ascending.
func (s *Space) Identities() []decode.Key {
	all := map[decode.Key]int{}
	for _, r := range s.RightsOps {
		if !r.Revoke && !r.EndsGrants() {
			maps.Copy(all, r.Roles)
		}
	}
	return decode.SortedKeys(all)
}

// Revoked returns every identity that a revocation names, ascending.
func (s *Space) Revoked() []decode.Key { return decode.SortedKeys(s.revokes) }

// MayHaveVoidOps reports whether anything other than a fork may have invalidated an operation.
func (s *Space) MayHaveVoidOps() bool { return len(s.revokes)+len(s.endings) > 0 || s.Quota > 0 }

// recordFork records that two operations have the same chain and seq.
func (s *Space) recordFork(first, o *Operation) {
	var f *forkedChain
	for _, k := range s.ForkedSeqs {
		if k.chain == o.Chain {
			f = k
		}
	}
	if f == nil {
		f = &forkedChain{chain: o.Chain, number: len(s.ForkedSeqs)}
		s.ForkedSeqs = append(s.ForkedSeqs, f)
	}
	for i, q := range f.seqs {
		if q == o.Header.Seq {
			f.siblings[i] = append(f.siblings[i], o)
			return
		}
	}
	f.seqs = append(f.seqs, o.Header.Seq)
	f.siblings = append(f.siblings, []*Operation{first, o})
}

// HasFork reports whether two known operations of a chain have one seq.
func (s *Space) HasFork(chain decode.ChainID) bool {
	return slices.ContainsFunc(s.ForkedSeqs, func(f *forkedChain) bool { return f.chain == chain })
}

// Branches returns the set's operations that make one of its forks.
func (k *OpSet) Branches(f Fork) (ids [][32]byte) {
	chain := k.Space.ForkedSeqs[f.number]
	for _, o := range chain.siblings[slices.Index(chain.seqs, f.Seq)] {
		if k.Members.Has(o.Index) {
			ids = append(ids, o.ID)
		}
	}
	return ids
}

// Forks returns the first fork of each chain that is forked within a set of operations.
func (s *Space) Forks(members container.Bitset) []Fork {
	var all []Fork
	for _, f := range s.ForkedSeqs {
		found := Fork{Chain: f.chain, number: f.number}
		for i, seq := range f.seqs {
			n := 0
			for _, o := range f.siblings[i] {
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

// AuthorizeSet returns the result for some of the space's operations and the genesis, which every host has.
func (s *Space) AuthorizeSet(members container.Bitset) *AuthzResult {
	return s.AuthorizeUnder(s.ChainIn(members), s.rightsOpsIn(members), s.Forks(members)).withQuota(members)
}

// rightsOpsIn returns the numbers of the genesis and of the rights operations in a set.
func (s *Space) rightsOpsIn(members container.Bitset) (rightsOps container.Bitset) {
	for _, r := range s.RightsOps {
		if r.Genesis || members.Has(r.Op.Index) {
			rightsOps.Add(r.Number)
		}
	}
	return rightsOps
}

// RoleAt returns the roles in an operation's causal past, taking the forks in that past into account.
func (s *Space) RoleAt(o *Operation, past container.Bitset) func(decode.Key) int {
	return s.AuthorizeUnder(s.ChainOf(o.CheckpointsPast), o.RightsPast, s.Forks(past)).RoleIn(o.RightsPast)
}

// CountStable counts the causally stable operations of a set: those that are in the causal past of, or are, an
// operation of every identity that may write.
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

// possiblyVoidAuthors returns the identities whose operations may be invalidated at some host: those whose rights were
// revoked, scoped, limited by a quota or granted below member, and those that got rights from such an identity or
// through a forked chain.
func (s *Space) possiblyVoidAuthors() map[decode.Key]bool {
	if s.voidAuthors != nil {
		return s.voidAuthors
	}
	list := map[decode.Key]bool{}
	s.voidAuthors = list
	for before := -1; before != len(list); {
		before = len(list)
		for _, r := range s.RightsOps {
			forks := s.HasFork(r.Op.Chain)
			for _, who := range r.Named {
				if r.Revoke || r.isScoped() || s.HasQuota(who) || forks || list[r.Op.Author] ||
					r.Roles[who] < RoleMember && !r.Genesis {
					list[who] = true
				}
			}
		}
	}
	return list
}
