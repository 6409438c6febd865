package model

import (
	"bytes"
	"cmp"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Checkpoint is a cut of a space's history that has an admissible certificate. The first of a space has none: it has
// height 0, and covers the genesis.
type Checkpoint struct {
	CheckpointValue
	ID           decode.Key
	Number       int // in Space.Checkpoints
	Parent       *Checkpoint
	Children     []*Checkpoint
	Voters       Voters           // who certifies its successor
	Cut          container.Bitset // the indexes of all operations that it covers
	Certificates []*Operation

	pathStart *Checkpoint // all checkpoints from that one's number to this one's lie on the path to it
	termStart *Checkpoint // the nearest on that path that is forced, or else that of height 0

	authz, admission *AuthzResult // for the cut, with and without its forks; nil until they are needed
}

// CurrentTerm returns that of the last forced checkpoint on the path to this one, or 0.
func (c *Checkpoint) CurrentTerm() uint64 { return c.termStart.Term }

// Chain is the checkpoints that count in a set of operations, by height. It is empty if the space has none.
type Chain []*Checkpoint

// Covering returns the first checkpoint that covers an operation, or nil.
func (c Chain) Covering(o *Operation) *Checkpoint {
	i := c.Height(o)
	if i == len(c) {
		return nil
	}
	return c[i]
}

// Height returns that of the first checkpoint that covers an operation. If none does, it is above all of them.
func (c Chain) Height(o *Operation) int {
	return sort.Search(len(c), func(i int) bool { return o.Index >= 0 && c[i].Cut.Has(o.Index) })
}

// Last returns the newest checkpoint, or nil if the space has none.
func (c Chain) Last() *Checkpoint {
	if len(c) == 0 {
		return nil
	}
	return c[len(c)-1]
}

// HasCheckpoints reports whether the space's genesis or an upgrade names voters. Otherwise a chain has at most an upgrade.
func (s *Space) HasCheckpoints() bool {
	return slices.ContainsFunc(s.Checkpoints, func(c *Checkpoint) bool { return len(c.Voters.Members) > 0 })
}

// ChainIn returns the chain of a set of operations.
func (s *Space) ChainIn(members container.Bitset) Chain {
	var proven container.Bitset
	for _, c := range s.Checkpoints {
		if c.isProvenIn(members) {
			proven.Add(c.Number)
		}
	}
	return s.ChainOf(proven)
}

// ChainWithin returns the start of a set's chain that covers no rights operations but the given ones.
func (s *Space) ChainWithin(members, rightsOps container.Bitset) Chain {
	chain := s.ChainIn(members)
	n := sort.Search(len(chain), func(i int) bool { return !rightsOps.Covers(s.RightsOpsUnder(chain[:i+1])) })
	return chain[:n]
}

// ChainOf returns the chain among some checkpoints.
func (s *Space) ChainOf(proven container.Bitset) Chain {
	last := s.lastByTerm(s.eligible(proven))
	if last == nil {
		return nil
	}
	return last.path()
}

// path returns the chain that ends in a checkpoint.
func (c *Checkpoint) path() Chain {
	chain := make(Chain, c.Height+1)
	for x := c; x != nil; x = x.Parent {
		chain[x.Height] = x
	}
	return chain
}

// isProvenIn reports whether a set of operations has a certificate of a checkpoint.
func (c *Checkpoint) isProvenIn(members container.Bitset) bool {
	return slices.ContainsFunc(c.Certificates, func(o *Operation) bool { return members.Has(o.Index) })
}

// lastByTerm returns the end of the chain if all of some checkpoints are eligible, or nil if the space has none. The chain leads
// through the forced one with the highest (term, id), and ends at the first after it that has no successor, or several.
func (s *Space) lastByTerm(proven container.Bitset) *Checkpoint {
	if len(s.Checkpoints) == 0 {
		return nil
	}
	last := s.followRun(s.lastForced(proven), proven)
	for next := s.contenders(last, proven); len(next) == 1; next = s.contenders(last, proven) {
		last = s.followRun(next[0], proven)
	}
	return last
}

// lastForced returns the forced checkpoint with the highest (term, id), or else that of height 0.
func (s *Space) lastForced(proven container.Bitset) *Checkpoint {
	last := s.Checkpoints[0]
	for _, c := range s.forced {
		if !proven.Has(c.Number) {
			continue
		}
		if cmp.Or(cmp.Compare(c.Term, last.Term), bytes.Compare(c.ID[:], last.ID[:])) > 0 {
			last = c
		}
	}
	return last
}

// CheckpointByID returns a known checkpoint, or nil.
func (s *Space) CheckpointByID(id decode.Key) *Checkpoint { return s.checkpointByID[id] }

// addCheckpoint records the checkpoint that a newly added operation proves, if any.
func (s *Space) addCheckpoint(o *Operation) {
	switch {
	case o.Rights != nil && len(o.Rights.Voters.Members) > 0:
		o.Proves = &Checkpoint{Voters: o.Rights.Voters, Cut: s.Closure(nil, []*Operation{o})}
		s.appendCheckpoint(o.Proves)
	case o.Certificate != nil:
		if o.IsUpgrade() {
			s.addUpgrade(o)
		}
		o.Proves = s.checkpointOf(o.Certificate)
		o.Proves.Certificates = append(o.Proves.Certificates, o)
	}
}

func (s *Space) checkpointOf(certificate *Certificate) *Checkpoint {
	id := certificate.Value.IDIn(s.ID)
	known := s.CheckpointByID(id)
	if known != nil {
		return known
	}
	parent := s.CheckpointByID(certificate.Value.Previous)
	c := &Checkpoint{CheckpointValue: certificate.Value, ID: id, Parent: parent, Voters: parent.Voters}
	if len(c.Next.Members) > 0 {
		c.Voters = c.Next
	}
	var heads []*Operation
	for _, head := range c.Heads {
		heads = append(heads, s.byID[head])
	}
	c.Cut = s.Closure(nil, heads).Union(parent.Cut)
	s.appendCheckpoint(c)
	return c
}

// checkpointsThrough returns the checkpoints that an operation and its causal past prove.
func (o *Operation) checkpointsThrough() container.Bitset {
	if o.Proves == nil {
		return o.CheckpointsPast
	}
	return o.CheckpointsPast.With(o.Proves.Number)
}
