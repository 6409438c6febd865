package intent

import "slices"

// Every view is checked whole, but most of it is as in the previous one. Tokens and blocks therefore keep the answers that
// no reply can change, so that checking them again needs no look at the edits.

// isSettled reports whether an edit is accepted in the main line. Its meaning is then final, and it always may count.
func (e *edit) isSettled() bool { return e.acceptedAt > 0 && e.proposal == nil }

// settledToken is what is kept of a token whose typist is settled. It is zero until a view has shown the token in place.
type settledToken struct {
	home        *block     // is of its holder's family for certain
	left, right *character // between which it was typed; nil if it came with its block
}

// settle keeps the place of a token in the current view, if that cannot turn out to be in another family.
func (d *document) settle(token *character) {
	e, b := token.typist, token.place.block
	if !e.isSettled() || token.holder() == (id{}) || !d.kinship.certain.related(b.id, token.holder()) {
		return
	}
	token.settled = settledToken{home: b}
	if e.op == "type" {
		token.settled.left = d.character(e.left)
		token.settled.right = d.character(e.right)
	}
}

func (c *character) isSettled() bool { return c.settled.home != nil }

// isAtHome reports whether a character is a settled token that the current view shows in the same block, and in order.
func (c *character) isAtHome() bool {
	s := &c.settled
	isInOrder := s.left == nil || !s.left.follows(c) && !c.follows(s.right)
	return s.home == c.place.block && isInOrder
}

// standing is what is kept of whether a block must have its first text.
type standing uint8

const (
	undecided standing = iota
	changed            // it was not inserted, or a settled edit concerns it
	untouched          // it has its first text, which is not empty, and no edit names it
)

// standingOf returns that of a block which may have changed.
func (d *document) standingOf(b *block) standing {
	creator := d.creator(b.id)
	if creator != nil && (!creator.inserts() || slices.ContainsFunc(d.textEdits[b.id], (*edit).isSettled)) {
		return changed
	}
	return undecided
}

// staysUntouched reports whether a block was untouched, and no request that names no block may have changed it.
func (d *document) staysUntouched(b *block) bool {
	return b.standing == untouched && len(d.blindMerges) == 0 && len(d.toggles) == 0
}

// unsettle forgets the standing of a block that an edit names. Only its latest form can be shown again.
func (d *document) unsettle(b id) {
	if latest := d.latest[b]; latest != nil {
		latest.standing = undecided
	}
}
