package intent

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// memory is what one host's user has done in a document and seen of it.
type memory struct {
	last      *view
	lastShown int           // the number of requests before that view
	lastAsked int           // the number of the latest request that was answered with a view
	seen      map[rune]bool // the characters of all its views
	own       []*edit       // its accepted edits of the main line
}

func (user *client) memoryOf(d *document) *memory {
	if user.memory[d] == nil {
		user.memory[d] = &memory{seen: map[rune]bool{}}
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
	x.checkUntouchedBlocks()
	x.checkCounts()
	x.checkPlaces()
	x.checkOwnEdits(asked)
	x.checkUndone(asked)
	x.checkSplits()
	x.checkRepeatedChanges()
	x.checkRivals()
	x.checkRectangles()
	x.learnTables()
	x.memory.last = x.view
	x.memory.lastShown = x.requests
	for _, character := range x.sortedCharacters() {
		x.memory.seen[character] = true
	}
}

// fail records a violation. It is a known defect if the host that shows it has that, or one that made a blamed request.
func (x *inspection) fail(p *report.Property, blamed []*request, format string, args ...any) {
	x.failMisplaced(p, nil, blamed, format, args...)
}

// failMisplaced is fail for a violation in which some characters are in the wrong place.
func (x *inspection) failMisplaced(p *report.Property, misplaced []rune, blamed []*request, format string, args ...any) {
	if x.excusesErasure(p) {
		p.Skip(skipErased)
		return
	}
	known := cmp.Or(truth.GapIn(&x.truth.Hosts[x.host-1], x.life, truth.EditsLoseIntent), x.ignoredPendingEdit(misplaced...))
	for _, r := range blamed {
		if known == nil && !r.denied {
			known = truth.GapIn(&x.truth.Hosts[r.host-1], r.life, truth.EditsLoseIntent)
		}
	}
	what := fmt.Sprintf("host %d ", x.host) + fmt.Sprintf(format, args...)
	x.findings = append(x.findings, finding{p, x.document.space, x.where.Known(known), what})
}

func (x *inspection) checkUntouchedBlocks() {
	d := x.document
	for _, b := range x.blocks {
		if d.mayHaveChanged(b.id, (*edit).mayCount) {
			continue
		}
		first, shownBefore := d.texts[b.id]
		if !shownBefore {
			d.texts[b.id] = b.text
			continue
		}
		x.props.untouchedBlocks.Check()
		if !slices.Equal(first, b.text) {
			x.failMisplaced(x.props.untouchedBlocks, differing(first, b.text), d.changesOfStructure(),
				"shows %.60q in a %s that had %.60q, and that nobody edited", string(b.text), b.kind, string(first))
		}
	}
}

// sortedCharacters returns the distinct characters of the view.
func (x *inspection) sortedCharacters() []rune { return slices.Sorted(maps.Keys(x.counts)) }

// checkCounts compares how often each character is shown with how often it was typed, and by which edits.
func (x *inspection) checkCounts() {
	for _, character := range x.sortedCharacters() {
		typed, allowed := 0, 0
		var unapproved *edit
		for _, e := range x.document.typedBy[character] {
			if e.denied {
				continue
			}
			typed++
			if x.isApproved(e, character) {
				allowed++
			} else {
				unapproved = e
			}
			if e.proposal != nil {
				x.props.approvedOnly.Check()
			}
		}
		x.props.typedOnce.Check()
		text := string(x.places[character].block.text)
		switch count := x.counts[character]; {
		case character == '\uFFFD': // it stands for the characters that a node does not store
		case count > typed:
			x.fail(x.props.typedOnce, nil, "shows %q %d times, as in %.60q, but users typed it %d times", character, count, text, typed)
		case count > allowed:
			x.fail(x.props.approvedOnly, unapproved.proposal.acceptances, "shows %.60q with the text %.60q, which host %d proposed and nobody approved",
				text, string(unapproved.typed), unapproved.host)
		}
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
		return !sawBranch || review.basis.counts[character] > 0
	})
}

// checkPlaces checks the block and the neighbours of each token.
func (x *inspection) checkPlaces() {
	for _, token := range x.sortedCharacters() {
		e, at := x.document.typist(token), x.places[token]
		if e == nil || x.document.holder(token) == x.document.id {
			continue
		}
		if x.families.unknown {
			x.props.typedInPlace.Skip(skipUnknownMerge)
			continue
		}
		x.props.typedInPlace.Check()
		text := string(at.block.text)
		switch {
		case x.families.of(at.block.id) != x.families.of(x.document.holder(token)):
			x.failMisplaced(x.props.typedInPlace, []rune{token}, append(x.document.changesOfStructure(), e.request),
				"shows %q in the %s %.60q, but host %d typed it into another block", token, at.block.kind, text, e.host)
		case e.op != "type" || !x.follows(e.left, token) && !x.follows(token, e.right):
		case x.mayBeReordered(at.block.id):
			x.props.typedInPlace.Skip(skipReordered)
		default:
			x.failMisplaced(x.props.typedInPlace, []rune{token}, x.document.changesOfStructure(),
				"shows %.60q, but host %d typed %q between %q and %q", text, e.host, token, e.left, e.right)
		}
	}
}

// holder returns the block into which a token was typed or inserted, or zero if no view has shown that.
func (d *document) holder(token rune) id {
	e := d.typist(token)
	if e.op == "type" {
		return e.block
	}
	return d.holders[token]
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

// follows reports whether one token comes after another in the same block.
func (x *inspection) follows(later, earlier rune) bool {
	a, b := x.places[later], x.places[earlier]
	return x.document.typist(later) != nil && x.document.typist(earlier) != nil && a.block != nil && a.block == b.block && a.index > b.index
}

// checkOwnEdits checks that the user keeps what it typed or was shown, and does not get back what it deleted. A
// subscription may lag behind the user's other views, so it is held only to what preceded its request.
func (x *inspection) checkOwnEdits(asked int) {
	due := map[rune]bool{}
	if asked >= x.memory.lastAsked {
		x.memory.lastAsked = asked
		due = maps.Clone(x.memory.seen)
	}
	for _, e := range x.memory.own {
		if e.acceptedAt >= asked {
			continue
		}
		for _, character := range e.typed {
			due[character] = true
		}
		for _, token := range e.removed {
			if x.document.typist(token) == nil || x.document.mayBeUndone(e) {
				continue
			}
			x.props.deletedGone.Check()
			if x.counts[token] > 0 {
				x.fail(x.props.deletedGone, nil, "shows %.60q, although its user deleted %q", string(x.places[token].block.text), token)
			}
		}
	}
	followsUndo := x.followsUndo()
	for _, token := range slices.Sorted(maps.Keys(due)) {
		e := x.document.typist(token)
		if e == nil || isReserved(token) {
			continue
		}
		isLost := x.counts[token] == 0 && !x.mayBeDeleted(token) && !x.document.mayBeUndone(e) && !x.mayBeSuperseded(e)
		x.props.typedKept.Check()
		if isLost {
			x.fail(x.props.typedKept, nil, "does not show %q, which host %d typed and nobody deleted", token, e.host)
		}
		if !followsUndo || x.memory.last == nil || x.memory.last.counts[token] == 0 {
			continue
		}
		x.props.undoOwnOnly.Check()
		if isLost {
			x.fail(x.props.undoOwnOnly, nil, "does not show %q after an undo by its user, although host %d typed it", token, e.host)
		}
	}
}

// isReserved reports whether a node may replace a character, which is then one for private use.
func isReserved(character rune) bool { return character >= 0xF0000 }

// mayBeDeleted reports whether some edit may have deleted a token, or a block that has held it.
func (x *inspection) mayBeDeleted(token rune) bool {
	d := x.document
	holder := d.holder(token)
	mayHold := func(b id) bool {
		return x.families.unknown || holder == id{} || x.families.of(holder) == x.families.of(b)
	}
	return slices.ContainsFunc(d.edits, func(e *edit) bool {
		switch {
		case !e.mayCount():
			return false
		case e.op == "type" && e.known:
			return slices.Contains(e.removed, token)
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
	})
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
