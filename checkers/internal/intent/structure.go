package intent

import "slices"

// checkSplits checks the splits that two users made between the same two tokens. If nothing else touched the blocks that
// they created, there must not be both.
func (x *inspection) checkSplits() {
	d := x.document
	created := map[*edit]*block{}
	for i := range x.blocks {
		created[d.creator(x.blocks[i].id)] = &x.blocks[i]
	}
	type gap struct{ left, right rune }
	first := map[gap]*edit{}
	for _, e := range d.edits {
		if e.op != "split" || !e.mayCount() || !e.known || d.typist(e.left) == nil || d.typist(e.right) == nil {
			continue
		}
		other := first[gap{e.left, e.right}]
		if other == nil {
			first[gap{e.left, e.right}] = e
			continue
		}
		x.props.sameChangeOnce.Check()
		a, b := created[other], created[e]
		if a != nil && b != nil && len(a.text)*len(b.text) == 0 && x.counts[e.right] > 0 {
			x.fail(x.props.sameChangeOnce, nil, "shows an empty block between %q and %q, where hosts %d and %d made the same split",
				e.left, e.right, other.host, e.host)
		}
	}
}

// checkRivals checks the accepted suggestions that replace the same token.
func (x *inspection) checkRivals() {
	d := x.document
	isToken := func(character rune) bool { return d.typist(character) != nil }
	isShown := func(e *edit) bool {
		return slices.ContainsFunc(e.typed, func(character rune) bool { return isToken(character) && x.counts[character] > 0 })
	}
	var earlier []*edit
	for _, e := range d.edits {
		if e.do != "suggest_block_op" || e.denied || len(e.removed) == 0 || !slices.ContainsFunc(e.typed, isToken) {
			continue
		}
		for _, other := range earlier {
			overlap := slices.ContainsFunc(e.removed, func(character rune) bool { return isToken(character) && slices.Contains(other.removed, character) })
			if !overlap || !e.mayCount() && !other.mayCount() {
				continue
			}
			x.props.rivalSuggestions.Check()
			if isShown(e) && isShown(other) {
				x.fail(x.props.rivalSuggestions, slices.Concat(e.proposal.acceptances, other.proposal.acceptances),
					"shows both %.60q and %.60q, which were rival replacements of %.60q", string(other.typed), string(e.typed), string(e.removed))
			}
		}
		earlier = append(earlier, e)
	}
}
