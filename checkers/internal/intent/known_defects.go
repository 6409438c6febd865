package intent

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// knownDefect returns the defect of a release that explains a violation, or nil. It may be that of the host that shows the view,
// or of one that made an edit.
func (x *inspection) knownDefect(e evidence) *truth.KnownGap {
	known := truth.GapIn(&x.truth.Hosts[x.host-1], x.life, truth.EditsLoseIntent)
	switch {
	case known != nil:
	case len(e.misplaced) > 0:
		known = cmp.Or(x.ignoredPendingEdit(e.misplaced...), x.movedTextOfLoser(e.misplaced))
	case e.repetition != nil:
		known = cmp.Or(x.keptRepetition(e.original, e.repetition), x.cellInRepeatedRow(e.original, e.repetition))
	}
	for _, r := range e.blamed {
		if known == nil && !r.denied {
			known = truth.GapIn(&x.truth.Hosts[r.host-1], r.life, truth.EditsLoseIntent)
		}
	}
	if known == nil {
		return x.history.DefectOfSecondCopies(x.host, x.life, x.document.space)
	}
	return known
}

// ignoredPendingEdit returns the known defect that explains why one of some characters is misplaced, or nil: a released build
// made an edit without regard to an unanswered change of blocks, or the reverse, and one of the two concerned that character.
func (x *inspection) ignoredPendingEdit(characters ...rune) *truth.KnownGap {
	for _, e := range x.document.edits {
		for _, earlier := range e.behind {
			races := !e.denied && !earlier.denied && (e.changesBlocks() || earlier.changesBlocks())
			concerned := func(character rune) bool { return x.concerns(e, character) || x.concerns(earlier, character) }
			if !races || !slices.ContainsFunc(characters, concerned) {
				continue
			}
			known := truth.GapIn(&x.truth.Hosts[e.host-1], e.life, truth.IgnoresPendingWrites)
			if known != nil {
				return known
			}
		}
	}
	return nil
}

// movedTextOfLoser returns the known defect that explains why one of some characters is misplaced, or nil: a released build shows
// it although an accepted proposal may have deleted its block, and another accepted proposal may have been a rival of that.
func (x *inspection) movedTextOfLoser(characters []rune) *truth.KnownGap {
	d := x.document
	for _, e := range d.edits {
		if e.proposal == nil || e.op == "type" {
			continue
		}
		deletes := func(value rune) bool { return d.typist(value) != nil && x.mayDelete(e, d.character(value)) }
		mayBeRival := func(other *edit) bool {
			return other.proposal != nil && other.proposal != e.proposal && other.mayCount()
		}
		if slices.ContainsFunc(characters, deletes) && slices.ContainsFunc(d.edits, mayBeRival) {
			return truth.GapIn(&x.truth.Hosts[x.host-1], x.life, truth.MovesTextOfLosers)
		}
	}
	return nil
}

// concerns reports whether an edit typed a character, or is about a block that may have held it.
func (x *inspection) concerns(e *edit, character rune) bool {
	d := x.document
	holder := d.character(character).firstIn
	shown := holder != id{}
	holds := func(b id) bool { return x.families.of(b) == x.families.of(holder) }
	return slices.Contains(e.typed, character) || shown && (holds(e.block) || d.mayContain(e.block, holds))
}

// keptRepetition returns the known defect that explains why two equal insertions both show, or nil: there is a third, and a
// released build has changed blocks since.
func (x *inspection) keptRepetition(a, b *edit) *truth.KnownGap {
	isThird := func(e *edit) bool { return e != a && e != b && !e.denied && e.hasFieldsOf(a) }
	if !a.inserts() || !slices.ContainsFunc(x.document.edits, isThird) {
		return nil
	}
	for _, e := range x.document.edits {
		known := truth.GapIn(&x.truth.Hosts[e.host-1], e.life, truth.RepeatsInsertions)
		if known != nil && e.number > a.number && !e.denied && e.changesBlocks() {
			return known
		}
	}
	return nil
}

// cellInRepeatedRow returns the known defect that explains why two equal rows both show, or nil: a released build has added a cell
// to one of them.
func (x *inspection) cellInRepeatedRow(a, b *edit) *truth.KnownGap {
	d := x.document
	for _, cell := range x.blocks {
		row, author := d.creator(cell.parent), d.creator(cell.id)
		isAdded := isCell(cell.kind) && !cell.placeholder && author != nil && author != row
		if !isAdded || row != a && row != b {
			continue
		}
		if known := truth.GapIn(&x.truth.Hosts[author.host-1], author.life, truth.RepeatsRows); known != nil {
			return known
		}
	}
	return nil
}

// defectOfMerges returns the defect by which all merged branches count, if one of two proposals was merged under a charter version
// that has it, or nil.
func (x *inspection) defectOfMerges(a, b *proposal) *truth.KnownGap {
	for _, p := range []*proposal{a, b} {
		if !p.isBranch {
			continue
		}
		for _, merge := range p.acceptances {
			if founded, before := x.history.RequestedBeforeUpgrade(x.document.space, merge.host, merge.arrival.At); before {
				return truth.CharterGap(founded, truth.BranchesNeverConflict)
			}
		}
	}
	return truth.CharterGap(x.charterVersion(), truth.BranchesNeverConflict)
}
