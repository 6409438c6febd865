package rights

import (
	"cmp"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
)

// finalState is what the evaluated checkpoints have fixed.
type finalState struct {
	resolution resolution          // over the rights operations that they cover, with the forks that they cover
	spent      map[uint32]uint64   // by identity, under a quota: the bytes of its covered writes
	forks      map[chainCut]uint32 // see forkUnder
	revisedBy  uint32              // the last certificate that may have changed a role or a verdict
}

// chainCut is the part of a chain that a checkpoint covers.
type chainCut struct {
	chain uint32
	point *finality.Point
}

// RevisedBy reports whether the entry that was evaluated last is a certificate that may have changed a role or a verdict.
func (r *Rights) RevisedBy(l *journal.Log, e *journal.Entry) bool {
	return e.Op.Certified != nil && r.indexOf(l).effect.final.revisedBy == e.Index
}

// covering returns the first checkpoint that covers an operation, or nil.
func (s *space) covering(i uint32) *finality.Point {
	if s.checkpoints == nil {
		return nil
	}
	return s.checkpoints.Covering(i)
}

func (s *space) isFinal(i uint32) bool { return s.covering(i) != nil }

// decisive returns the rights operations that decide on an operation: those of its checkpoint, or else all evaluated ones.
func (s *space) decisive(i uint32) bitset {
	p := s.covering(i)
	if p == nil {
		return s.sets.all[s.effect.all]
	}
	return s.coveredBy(p)
}

// isForked reports whether an evaluated operation is at or after a fork of its chain. For a final operation, only a fork
// counts that its checkpoint covers.
func (s *space) isForked(i uint32) bool {
	_, chain, seq := s.source.origin(i)
	fork := s.effect.chains[chain].fork
	p := s.covering(i)
	if fork != 0 && p != nil {
		fork = s.forkUnder(chainCut{chain, p})
	}
	return fork != 0 && seq >= fork
}

// forkUnder returns the lowest seq with two operations in a part of a chain, or 0.
func (s *space) forkUnder(cut chainCut) (fork uint32) {
	final, c := &s.effect.final, s.chain(cut.chain)
	fork, cached := final.forks[cut]
	if cached {
		return fork
	}
	isCovered := func(i uint32) bool { return s.checkpoints.CoveringUnder(cut.point, i) != nil }
	var seen bitset
	for _, i := range c.extra {
		if !isCovered(i) {
			continue
		}
		_, _, seq := s.source.origin(i)
		if seen.has(seq) || isCovered(c.line[seq-1]) {
			fork = min(cmp.Or(fork, seq), seq)
		}
		seen.set(seq)
	}
	if final.forks == nil {
		final.forks = map[chainCut]uint32{}
	}
	final.forks[cut] = fork
	return fork
}

// applyCertificate fixes the verdicts of what a certificate makes final, and reviews the others. After a conflict or a
// forced checkpoint, earlier ones may no longer count: then it decides everything again.
func (s *space) applyCertificate(certificate uint32, before precedes) {
	f := &s.effect
	was := s.checkpoints.Now().Latest
	s.checkpoints.Apply(certificate)
	latest := s.checkpoints.Now().Latest
	if latest == was {
		return
	}
	rewound := !latest.Extends(was)
	var due []uint32 // operations whose verdict may change
	if rewound {
		was = nil
		f.final = finalState{}
		f.accounts = nil
		for i := range certificate {
			due = append(due, i)
		}
	}
	fresh := latest.Since(was)
	for _, p := range fresh {
		s.fixResolution(p)
		if !rewound {
			due = append(due, p.Covered...)
		}
	}
	if s.charter.Quota != 0 {
		due = s.reorderCharges(due)
	}
	counted := f.all
	f.all = s.sets.atStage(f.all, s.stages.of[latest])
	if f.all != counted || rewound {
		s.reevaluate(s.sets.all[counted], before)
	}
	// A checkpoint that covers all rights operations, where there is no fork, only confirms what the node has decided.
	coversAllRights := len(fresh) == 1 && slices.Equal(s.coveredBy(latest), s.sets.all[f.all])
	if rewound || !coversAllRights || f.hasFork {
		f.revision++
		f.final.revisedBy = certificate
	}
	if f.final.revisedBy == certificate || s.charter.Quota != 0 {
		s.decideAgain(due, before)
	}
}

// fixResolution extends the final resolution to the rights operations of the next checkpoint.
func (s *space) fixResolution(p *finality.Point) {
	f, stage := &s.effect, s.stages.of[p]
	switch {
	case stage == s.stages.of[p.Parent]:
	case len(f.forked) == 0:
		f.final.resolution = *s.resolutionOf(s.stages.sets[stage])
	default:
		var forked bitset
		f.forked.each(func(k uint32) {
			if s.isForked(s.rightsOps[k].at) {
				forked.set(k)
			}
		})
		f.final.resolution = *s.decide(s.coveredBy(p), forked, f.final.resolution)
	}
}

// reorderCharges charges some operations again, together with all in their authors' accounts: the final ones first, by
// height, clock and id. It returns both sorts.
func (s *space) reorderCharges(due []uint32) []uint32 {
	f := &s.effect
	isCharged := func(i uint32) bool {
		o := s.opInfo(i)
		return s.hasQuota(o.author, o.set) && s.costOf(i) > 0
	}
	charged := map[uint32]bool{}
	for _, i := range due {
		if !isCharged(i) {
			continue
		}
		charged[i] = true
		author, _, _ := s.source.origin(i)
		f.accounts = grow(f.accounts, author)
		for _, page := range f.accounts[author] {
			for _, c := range page.charges {
				charged[c.at] = true
			}
		}
		f.accounts[author] = nil
	}
	writes := slices.SortedFunc(maps.Keys(charged), s.compareFinality)
	for _, i := range writes {
		if f.overQuota.has(i) {
			f.overQuota.unset(i)
		}
		o := s.opInfo(i)
		if s.isFinal(i) {
			s.chargeFinal(i, &o)
		} else {
			s.charge(i, &o)
		}
	}
	return append(due, writes...)
}

// chargeFinal charges the next final write of its author.
func (s *space) chargeFinal(i uint32, o *opInfo) {
	f := &s.effect
	if s.allowanceLeft(o.author, o.set) == 0 {
		f.overQuota.set(i)
	}
	if f.final.spent == nil {
		f.final.spent = map[uint32]uint64{}
	}
	f.final.spent[o.author] += s.costOf(i)
}

// compareFinality orders operations by the height of their checkpoint, and then by clock and id. Those without one come last.
func (s *space) compareFinality(i, j uint32) int {
	height := func(i uint32) uint64 {
		p := s.covering(i)
		if p == nil {
			return s.checkpoints.Now().Latest.Height + 1
		}
		return p.Height
	}
	a, b := s.source.operation(i), s.source.operation(j)
	return cmp.Or(cmp.Compare(height(i), height(j)), cmp.Compare(a.Clock, b.Clock), a.ID.Compare(b.ID))
}

// decideAgain computes the verdicts of the writes among some operations from scratch.
func (s *space) decideAgain(operations []uint32, before precedes) {
	f := &s.effect
	for _, i := range operations {
		o := s.opInfo(i)
		switch {
		case o.rightsOp != 0 || s.isCertificate(i):
		case f.overQuota.has(i) || s.isForked(i):
			f.mark(i, true)
		default:
			s.review(o.author, []uint32{i}, before)
		}
	}
}
