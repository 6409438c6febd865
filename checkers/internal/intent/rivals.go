package intent

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// branchDefect returns the defect of the space's charter by which all merged branches count, or nil.
func (x *inspection) branchDefect() *truth.KnownGap {
	return truth.CharterGap(x.charterVersion(x.document.space), truth.BranchesNeverConflict)
}

// BeforeUpgrade returns a space's first charter version, and whether a host served a request of some time under it, although
// the space was upgraded.
type BeforeUpgrade func(space decode.Key, h sim.HostID, at time.Duration) (founded int, before bool)

// WithUpgrades tells the checker which merges an upgrade has left without rivals.
func (c *Checker) WithUpgrades(before BeforeUpgrade) *Checker {
	c.beforeUpgrade = before
	return c
}

// defectOfMerges is branchDefect for the charter version under which one of two proposals was merged.
func (x *inspection) defectOfMerges(a, b *proposal) *truth.KnownGap {
	for _, p := range []*proposal{a, b} {
		for _, merge := range p.acceptances {
			if x.beforeUpgrade == nil || !p.isBranch {
				break
			}
			if founded, before := x.beforeUpgrade(x.document.space, merge.host, merge.arrival.At); before {
				return truth.CharterGap(founded, truth.BranchesNeverConflict)
			}
		}
	}
	return x.branchDefect()
}

// mayHaveRivals reports whether a proposal, which may be nil, is one of which only the first counts among rivals.
func (x *inspection) mayHaveRivals(p *proposal) bool {
	return p != nil && (!p.isBranch || x.branchDefect() == nil)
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
