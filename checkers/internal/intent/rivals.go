package intent

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// charterVersion returns that of the document's space.
func (x *inspection) charterVersion() int {
	return x.history.SpaceByID[x.document.space].CharterVersion()
}

// mayHaveRivals reports whether a proposal, which may be nil, is one of which only the first counts among rivals.
func (x *inspection) mayHaveRivals(p *proposal) bool {
	return p != nil && (!p.isBranch || feature.BranchConflicts.InCharter(x.charterVersion()))
}

// mayBeSuperseded reports whether an edit's proposal may have lost against another for the same blocks.
func (x *inspection) mayBeSuperseded(e *edit) bool {
	if !x.mayHaveRivals(e.proposal) {
		return false
	}
	edits := x.document.edits
	hasRival := func(own *edit) bool {
		return own.proposal == e.proposal && !own.denied && slices.ContainsFunc(edits, func(other *edit) bool {
			deletes := other.op == "delete" || own.op == "delete" && own.proposal.isBranch
			isNear := x.families.unknown || deletes || x.families.of(other.block) == x.families.of(own.block)
			return other.proposal != own.proposal && x.mayHaveRivals(other.proposal) && other.mayCount() && isNear
		})
	}
	return slices.ContainsFunc(edits, hasRival)
}

// checkRivals checks the accepted proposals that replace the same token.
func (x *inspection) checkRivals() {
	d := x.document
	isToken := func(character rune) bool { return d.typist(character) != nil }
	var earlier []*edit
	for _, e := range d.replacements.edits {
		if e.proposal == nil || e.denied || len(e.removed) == 0 || !slices.ContainsFunc(e.typed, isToken) {
			continue
		}
		for _, other := range earlier {
			overlap := slices.ContainsFunc(e.removed, func(character rune) bool { return isToken(character) && slices.Contains(other.removed, character) })
			if overlap && e.proposal != other.proposal && (e.mayCount() || other.mayCount()) {
				x.checkReplacements(other, e)
			}
		}
		earlier = append(earlier, e)
	}
}

// checkReplacements checks that the view does not have both of two proposed replacements of one token.
func (x *inspection) checkReplacements(a, b *edit) {
	p := x.props.rivalSuggestions
	if a.proposal.isBranch || b.proposal.isBranch {
		p = x.props.rivalBranches
	}
	isShown := func(e *edit) bool {
		return slices.ContainsFunc(e.characters, func(c *character) bool { return c.typist != nil && c.count > 0 })
	}
	p.Check()
	if !isShown(a) || !isShown(b) {
		return
	}
	what := fmt.Sprintf("shows both %.60q and %.60q, which were rival replacements of %.60q", string(a.typed), string(b.typed), string(b.removed))
	if p == x.props.rivalSuggestions {
		x.fail(p, slices.Concat(b.proposal.acceptances, a.proposal.acceptances), "%s", what)
		return
	}
	where := x.where.Known(x.defectOfMerges(a.proposal, b.proposal))
	x.findings = append(x.findings, finding{property: p, space: x.document.space, where: where, what: fmt.Sprintf("host %d %s", x.host, what)})
}
