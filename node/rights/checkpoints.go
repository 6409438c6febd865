package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The rules decide the operations of one checkpoint after another. Each time they see only what that checkpoint covers,
// and the verdicts of the earlier ones stay. Operations that none covers come last, and only their verdicts can change.
// Admission does the same with the checkpoints in an operation's causal past, and as always ignores forks.
//
// A resolution thus depends on a set of rights operations and on the order in which checkpoints covered them. A stage
// stands for that order: a checkpoint has its parent's stage, unless it covers further rights operations.

// stages numbers the stages of a space. Stage 0 covers only the genesis.
type stages struct {
	of   map[*finality.Point]uint32
	sets []uint32 // by stage: the handle of the rights operations that it covers, at the stage before it
}

// Checkpoints returns the index of a space's checkpoints, or nil if its charter names no voters and it has had no
// upgrade. The genesis must have been evaluated.
func (r *Rights) Checkpoints(l *journal.Log) *finality.Index { return r.indexOf(l).checkpoints }

// judgeCertificate is Judge for a rights.checkpoint.
func (b *index) judgeCertificate(e *journal.Entry) string {
	if e.Op.IsUpgrade() {
		return b.judgeUpgrade(e)
	}
	if b.checkpoints == nil || e.Op.Certified == nil {
		return step.RefuseRights
	}
	author := *b.log.Author(e)
	parents := b.log.AppendCauses(nil, e)
	forcedByOwner := e.Op.Certified.Term != 0 && b.isOwnerAfter(author, parents)
	if !b.checkpoints.Admits(e.Op.Certified, parents, author, forcedByOwner) {
		return step.RefuseRights
	}
	return ""
}

// indexCheckpoints passes the next admitted entry to the index of checkpoints.
func (b *index) indexCheckpoints(e *journal.Entry, parents []uint32) {
	switch {
	case e.Index == 0:
		b.useCheckpoints(finality.New(b.log))
	case b.checkpoints != nil:
		b.noteForce(e, parents)
		b.checkpoints.Add(e, parents)
		b.known = b.sets.atStage(b.known, b.stages.of[b.checkpoints.Added().Latest])
	}
}

// useCheckpoints takes an index that has only its root, or nil.
func (b *index) useCheckpoints(index *finality.Index) {
	b.checkpoints = index
	if index != nil {
		index.Rights = b
		b.forces = map[uint32]ownersAct{}
		b.stages = stages{of: map[*finality.Point]uint32{}, sets: []uint32{b.sets.add(0, 0)}}
	}
}

// AddStage gives a new checkpoint its stage.
func (s *space) AddStage(p *finality.Point) {
	stage := s.stages.of[p.Parent]
	before := s.coveredBy(p.Parent)
	covered := slices.Clone(before)
	for _, i := range p.Covered {
		k := s.runs.of(i).rightsOp
		if k != 0 {
			covered.set(k - 1)
		}
	}
	if !slices.Equal(covered, before) {
		s.stages.sets = append(s.stages.sets, s.sets.internAt(covered, stage))
		stage = uint32(len(s.stages.sets) - 1)
	}
	s.stages.of[p] = stage
}

// coveredBy returns the rights operations that a checkpoint and its ancestors cover.
func (s *space) coveredBy(p *finality.Point) bitset { return s.sets.all[s.stages.sets[s.stages.of[p]]] }

// finalBelow returns the verdicts that the stage of a set has fixed, ignoring forks.
func (s *space) finalBelow(set uint32) resolution {
	stage := s.sets.stages[set]
	if stage == 0 {
		return resolution{}
	}
	return *s.resolutionOf(s.stages.sets[stage])
}

// isCertificate reports whether an operation is a rights.checkpoint. That is in no set of rights operations, and is
// never void.
func (s *space) isCertificate(i uint32) bool {
	return s.checkpoints != nil && s.source.operation(i).Certified != nil
}
