package intent

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// memory is what one host's user has done in a document and seen of it.
type memory struct {
	last      *view
	lastShown int          // the number of requests before that view
	lastAsked int          // the number of the latest request that was answered with a view
	seen      characterSet // the characters of all its views
	own       []*edit      // its accepted edits of the main line
}

func (user *client) memoryOf(d *document) *memory {
	if user.memory[d] == nil {
		user.memory[d] = new(memory)
	}
	return user.memory[d]
}

func (m *memory) addOwn(e *edit) {
	if e.proposal == nil {
		m.own = append(m.own, e)
	}
}

// inspection is the checking of one view of a main line.
type inspection struct {
	*Checker
	*view
	host     sim.HostID
	life     uint32
	where    report.Violation
	memory   *memory
	families *families
}

func (c *Checker) newInspection(v *view, h sim.HostID, life uint32, where report.Violation) *inspection {
	return &inspection{
		Checker: c, view: v, host: h, life: life, where: where.Space(v.document.space),
		memory: c.clientOf(h).memoryOf(v.document), families: v.document.families(),
	}
}

// check checks the view, which answers the request with a number.
func (x *inspection) check(asked int) {
	if x.rightsChanged[x.document.space] {
		x.props.typedOnce.Skip(skipRights)
		return
	}
	x.Checked++
	x.document.countCharacters(x.view)
	x.checkUntouchedBlocks()
	x.checkEach(x.document.inView, x.checkCount)
	x.checkEach(x.document.inView, x.checkPlace)
	x.checkOwnEdits(asked)
	x.checkUndone(asked)
	x.checkSplits()
	x.checkRepeatedChanges()
	x.checkRivals()
	x.checkRectangles()
	x.learnTables()
	x.memory.last = x.view
	x.memory.lastShown = x.requests
	for _, c := range x.document.inView {
		x.memory.seen.add(c)
	}
}

// evidence is what the checker knows about the origin of a violation.
type evidence struct {
	blamed               []*request // that may have caused it
	misplaced            []rune     // the characters that are in the wrong place, if any
	original, repetition *edit      // the equal changes that both show, if any
}

// fail records a violation that some requests may have caused.
func (x *inspection) fail(p *report.Property, blamed []*request, format string, args ...any) {
	x.failWith(p, evidence{blamed: blamed}, format, args...)
}

// failMisplaced is fail for a violation in which some characters are in the wrong place.
func (x *inspection) failMisplaced(p *report.Property, misplaced []rune, blamed []*request, format string, args ...any) {
	x.failWith(p, evidence{blamed: blamed, misplaced: misplaced}, format, args...)
}

// maxEvidence is the most blamed requests whose operations a violation names.
const maxEvidence = 4

// failWith records a violation with its evidence.
func (x *inspection) failWith(p *report.Property, e evidence, format string, args ...any) {
	if x.excusesErasure(p) {
		p.Skip(skipErased)
		return
	}
	where := x.where.Known(x.knownDefect(e))
	for _, r := range slices.Backward(e.blamed[max(0, len(e.blamed)-maxEvidence):]) {
		where = where.Ops(r.operation)
	}
	what := fmt.Sprintf("host %d ", x.host) + fmt.Sprintf(format, args...)
	x.findings = append(x.findings, finding{property: p, space: x.document.space, where: where, what: what})
}

func (x *inspection) checkUntouchedBlocks() {
	d := x.document
	for _, b := range x.blocks {
		switch {
		case b.standing == changed:
		case d.staysUntouched(b):
			x.props.untouchedBlocks.Check()
		case d.mayHaveChanged(b.id, (*edit).mayCount):
			b.standing = d.standingOf(b)
		case x.mayLackText(b):
			x.props.untouchedBlocks.Skip(skipErased)
		default:
			x.checkFirstText(b)
		}
	}
}

// checkFirstText compares the text of a block that nobody edited with that of its first view.
func (x *inspection) checkFirstText(b *block) {
	d := x.document
	first, shownBefore := d.texts[b.id]
	if !shownBefore {
		d.texts[b.id] = b.text
		return
	}
	x.props.untouchedBlocks.Check()
	if !slices.Equal(first, b.text) {
		x.failMisplaced(x.props.untouchedBlocks, differing(first, b.text), d.changesOfStructure(),
			"shows %.60q in a %s that had %.60q, and that nobody edited", string(b.text), b.kind, string(first))
	} else if len(b.text) > 0 && len(d.textEdits[b.id]) == 0 {
		b.standing = untouched
	}
}

// checkCount compares how often a character is shown with how often it was typed, and by which edits.
func (x *inspection) checkCount(c *character) {
	if c.count == 1 && c.isSettled() {
		x.props.typedOnce.Check()
		return
	}
	typed, allowed := 0, 0
	var unapproved *edit
	for _, e := range c.typedBy {
		if e.denied {
			continue
		}
		typed++
		if x.isApproved(e, c.value) {
			allowed++
		} else {
			unapproved = e
		}
		if e.proposal != nil {
			x.props.approvedOnly.Check()
		}
	}
	x.props.typedOnce.Check()
	switch {
	case c.value == '\uFFFD': // it stands for the characters that a node does not store
	case c.count > typed:
		x.fail(x.props.typedOnce, nil, "shows %q %d times, as in %.60q, but users typed it %d times", c.value, c.count, c.context(), typed)
	case c.count > allowed:
		x.fail(x.props.approvedOnly, unapproved.proposal.acceptances, "shows %.60q with the text %.60q, which host %d proposed and nobody approved",
			c.context(), string(unapproved.typed), unapproved.host)
	}
}

// isApproved reports whether the main line may have a character that an edit typed.
func (x *inspection) isApproved(e *edit, character rune) bool {
	if e.proposal == nil || !e.proposal.isBranch || !e.mayCount() {
		return e.mayCount()
	}
	return slices.ContainsFunc(e.proposal.approvals, func(review *request) bool {
		if review.denied || review.number < e.number {
			return false
		}
		sawBranch := review.basis != nil && review.basis.line == e.proposal.id
		return !sawBranch || review.basis.has(character)
	})
}

// checkPlace checks the block and the neighbours of a character, if it is a token.
func (x *inspection) checkPlace(token *character) {
	if token.isAtHome() && !x.families.unknown {
		x.props.typedInPlace.Check()
		return
	}
	d, e, b := x.document, token.typist, token.place.block
	if e == nil || token.holder() == d.id {
		return
	}
	if x.families.unknown {
		x.props.typedInPlace.Skip(skipUnknownMerge)
		return
	}
	x.props.typedInPlace.Check()
	switch {
	case !x.families.related(b.id, token.holder()):
		x.failMisplaced(x.props.typedInPlace, []rune{token.value}, append(d.changesOfStructure(), e.request),
			"shows %q in the %s %.60q, but host %d typed it into another block", token.value, b.kind, token.context(), e.host)
	case e.op != "type" || !d.character(e.left).follows(token) && !token.follows(d.character(e.right)):
		d.settle(token)
	case x.mayBeReordered(b.id):
		x.props.typedInPlace.Skip(skipReordered)
	default:
		x.failMisplaced(x.props.typedInPlace, []rune{token.value}, d.changesOfStructure(),
			"shows %.60q, but host %d typed %q between %q and %q", token.context(), e.host, token.value, e.left, e.right)
	}
}

// changesOfStructure returns the requests that add or remove blocks.
func (d *document) changesOfStructure() (requests []*request) {
	for _, e := range d.edits {
		if e.block != (id{}) && e.op != "type" && e.op != "annotate" {
			requests = append(requests, e.request)
		}
	}
	return requests
}

// mayBeReordered reports whether users may have joined the parts of a block in another order.
func (x *inspection) mayBeReordered(b id) bool {
	d := x.document
	has := func(op string, anywhere bool) bool {
		return slices.ContainsFunc(d.edits, func(e *edit) bool {
			return e.op == op && e.mayCount() && (anywhere || x.families.of(e.block) == x.families.of(b))
		})
	}
	return (has("split", false) || has("merge", false)) && (has("move", true) || len(d.toggles) > 0)
}

// checkOwnEdits checks that the user keeps what it typed or was shown, and does not get back what it deleted. A
// subscription may lag behind the user's other views, so it is held only to what preceded its request.
func (x *inspection) checkOwnEdits(asked int) {
	for _, e := range x.memory.own {
		if e.acceptedAt < asked {
			x.checkRemoved(e)
		}
	}
	followsUndo := x.followsUndo() && x.memory.last != nil
	x.checkEach(x.dueCharacters(asked), func(c *character) { x.checkKept(c, followsUndo) })
}

func (x *inspection) checkRemoved(e *edit) {
	for _, value := range e.removed {
		token := x.document.character(value)
		if token.typist == nil || x.document.mayBeUndone(e) {
			continue
		}
		x.props.deletedGone.Check()
		if token.count > 0 {
			x.fail(x.props.deletedGone, nil, "shows %.60q, although its user deleted %q", token.context(), value)
		}
	}
}

// dueCharacters returns those that the user typed or was shown before a request. The result is valid until the next call.
func (x *inspection) dueCharacters(asked int) []*character {
	x.due = x.due[:0]
	add := func(characters []*character) {
		for _, c := range characters {
			if !c.isDue {
				c.isDue = true
				x.due = append(x.due, c)
			}
		}
	}
	if asked >= x.memory.lastAsked {
		x.memory.lastAsked = asked
		add(x.memory.seen.all)
	}
	for _, e := range x.memory.own {
		if e.acceptedAt < asked {
			add(e.characters)
		}
	}
	for _, c := range x.due {
		c.isDue = false
	}
	return x.due
}

func (x *inspection) checkKept(token *character, followsUndo bool) {
	e := token.typist
	if e == nil || isReserved(token.value) {
		return
	}
	isLost := token.count == 0 && !x.document.mayBeUndone(e) && !x.mayBeDeleted(token) && !x.mayBeSuperseded(e)
	x.props.typedKept.Check()
	if isLost {
		x.fail(x.props.typedKept, nil, "does not show %q, which host %d typed and nobody deleted", token.value, e.host)
	}
	if !followsUndo || !x.memory.last.has(token.value) {
		return
	}
	x.props.undoOwnOnly.Check()
	if isLost {
		x.fail(x.props.undoOwnOnly, nil, "does not show %q after an undo by its user, although host %d typed it", token.value, e.host)
	}
}

// isReserved reports whether a node may replace a character, which is then one for private use.
func isReserved(character rune) bool { return character >= 0xF0000 }

// mayBeDeleted reports whether some edit may have deleted a token, or a block that has held it.
func (x *inspection) mayBeDeleted(token *character) bool {
	if token.deleter != nil && x.mayDelete(token.deleter, token) {
		return true
	}
	for _, e := range slices.Backward(x.document.edits) {
		if x.mayDelete(e, token) {
			token.deleter = e
			return true
		}
	}
	return false
}

func (x *inspection) mayDelete(e *edit, token *character) bool {
	d := x.document
	mayHold := func(b id) bool {
		return x.families.unknown || token.holder() == id{} || x.families.related(token.holder(), b)
	}
	switch {
	case !e.mayCount():
		return false
	case e.op == "type" && e.known:
		return slices.Contains(e.removed, token.value)
	case e.op == "type":
		return e.fields.Int("length") > 0 && mayHold(e.block)
	case e.mayDeleteMoved():
		return true
	case e.deletesSeveral():
		return e.deleted == nil || slices.ContainsFunc(e.deleted, func(b id) bool { return mayHold(b) || d.mayContain(b, mayHold) })
	case e.op == "delete_column":
		return !d.shown[e.block] || slices.ContainsFunc(d.blocks, func(cell id) bool {
			return d.columns.of(cell) == d.columns.of(e.block) && d.mayContain(cell, mayHold)
		})
	}
	return e.op == "delete" && (mayHold(e.block) || d.mayContain(e.block, mayHold))
}

// mayContain reports whether a container may have a block that matches. Of one that no view has shown, anything is possible.
func (d *document) mayContain(container id, match func(id) bool) bool {
	if !d.shown[container] {
		return true
	}
	visited := map[id]bool{} // a list may have been inside an item that is now inside it
	var isInside func(b id) bool
	isInside = func(b id) bool {
		if visited[b] {
			return false
		}
		visited[b] = true
		return slices.Contains(d.parents[b], container) || slices.ContainsFunc(d.parents[b], isInside)
	}
	return slices.ContainsFunc(d.blocks, func(b id) bool { return match(b) && isInside(b) })
}
