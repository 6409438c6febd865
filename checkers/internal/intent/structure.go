package intent

import (
	"bytes"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// checkSplits checks the splits that two users made between the same two tokens. If nothing else touched the blocks that
// they created, there must not be both.
func (x *inspection) checkSplits() {
	d := x.document
	var created map[*edit]*block
	first := map[gap]*edit{}
	for _, e := range d.splits.edits {
		if !e.mayCount() || !e.known || d.typist(e.left) == nil || d.typist(e.right) == nil {
			continue
		}
		other := first[gap{e.left, e.right}]
		if other == nil || other.host == e.host || d.hasMerge(x.families, e.block) {
			first[gap{e.left, e.right}] = e
			continue
		}
		x.props.sameChangeOnce.Check()
		if created == nil {
			created = x.blocksByCreator()
		}
		a, b := created[other], created[e]
		if a != nil && b != nil && len(a.text)*len(b.text) == 0 && d.character(e.right).count > 0 {
			x.fail(x.props.sameChangeOnce, []*request{other.request, e.request}, "shows an empty block between %q and %q, where hosts %d and %d made the same split",
				e.left, e.right, other.host, e.host)
		}
	}
}

// blocksByCreator returns the last block of each edit.
func (v *view) blocksByCreator() map[*edit]*block {
	created := make(map[*edit]*block, len(v.blocks))
	for _, b := range v.blocks {
		created[v.document.creator(b.id)] = b
	}
	return created
}

// hasMerge reports whether a user has asked to merge a block that may share text with a given one.
func (d *document) hasMerge(f *families, b id) bool {
	return slices.ContainsFunc(d.merges, func(e *edit) bool { return !e.denied && f.related(e.block, b) })
}

// checkRepeatedChanges checks the pairs of users who made the same request about a block, and saw the same blocks around it.
func (x *inspection) checkRepeatedChanges() {
	var earlier []*edit
	for _, e := range x.document.repetitions.edits {
		if !e.mayBeRepeated() || e.acceptedAt == 0 {
			continue
		}
		for _, other := range earlier {
			if e.repeats(other) {
				x.checkRepetition(other, e)
			}
		}
		earlier = append(earlier, e)
	}
}

func (e *edit) mayBeRepeated() bool {
	addsEmptyBlocks := (e.op == "wrap" || e.inserts()) && len(e.typed) == 0
	return addsEmptyBlocks && e.basis != nil && e.proposal == nil
}

func (e *edit) hasFieldsOf(other *edit) bool {
	return maps.EqualFunc(e.fields, other.fields, func(a, b cbor.RawMessage) bool { return bytes.Equal(a, b) })
}

func (e *edit) repeats(other *edit) bool {
	if e.host == other.host || !e.hasFieldsOf(other) {
		return false
	}
	sawOther := slices.ContainsFunc(e.basis.blocks, func(b *block) bool { return e.document.creator(b.id) == other })
	return !sawOther && slices.Equal(e.basis.surroundings(e.block), other.basis.surroundings(e.block))
}

// checkRepetition checks that the view does not have the blocks of both requests, unless somebody has used them since.
func (x *inspection) checkRepetition(a, b *edit) {
	d := x.document
	isMadeBy := func(e *edit) func(*block) bool { return func(b *block) bool { return d.creator(b.id) == e } }
	shown := x.blocks
	if a.op == "wrap" {
		shown = nil
		for around := x.view.find(a.block); around != nil && around.id != d.id; around = x.view.find(around.parent) {
			shown = append(shown, around)
		}
	}
	isUsed := a.op != "wrap" && slices.ContainsFunc(d.edits, func(e *edit) bool {
		return !e.denied && slices.ContainsFunc([]*edit{d.creator(e.block), d.creator(e.into)}, func(c *edit) bool { return c == a || c == b })
	})
	if isUsed || d.mayBeUndone(a) || d.mayBeUndone(b) || d.placeholders[a.block] || isCell(d.kinds[a.block]) && a.op == "insert" {
		return
	}
	x.props.sameChangeOnce.Check()
	if slices.ContainsFunc(shown, isMadeBy(a)) && slices.ContainsFunc(shown, isMadeBy(b)) {
		x.failWith(x.props.sameChangeOnce, evidence{blamed: []*request{a.request, b.request}, original: a, repetition: b},
			"shows the result of the same %s by hosts %d and %d twice", a.op, a.host, b.host)
	}
}
