package intent

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/source/released"
)

// twoParagraphs returns a document with "a" in block 1 and "b" in block 2, and a function that adds an edit of host 1.
func twoParagraphs() (*document, func(op string, block byte, typed string) *edit) {
	d := newDocument(id{9}, decode.Key{})
	for i, character := range "ab" {
		b := id{byte(i + 1)}
		d.addBlock(b)
		d.character(character).firstIn = b
		d.kinds[b] = "paragraph"
	}
	return d, func(op string, block byte, typed string) *edit {
		r := &request{host: 1, life: 1, document: d, fields: apps.Values{}}
		r.edit = &edit{request: r, op: op, block: id{block}, typed: []rune(typed), behind: d.unanswered(r), known: true}
		d.add(r.edit)
		return r.edit
	}
}

func TestIgnoredPendingEditIsNarrow(t *testing.T) {
	for _, c := range []struct {
		name, build, earlier string
		acceptedAt           int
		misplaced            rune
		known                bool
	}{
		{"typed behind a deletion", released.V03, "delete", 0, 'X', true},
		{"another build", "1234567", "delete", 0, 'X', false},
		{"the deletion was answered", released.V03, "delete", 1, 'X', false},
		{"no change of blocks", released.V03, "type", 0, 'X', false},
		{"text of another block", released.V03, "delete", 0, 'a', false},
	} {
		d, add := twoParagraphs()
		add(c.earlier, 2, "").acceptedAt = c.acceptedAt
		add("type", 2, "X")
		hosts := []truth.Host{{Booted: func(uint32) truth.Release { return truth.Release{Name: c.build, Compiled: true} }}}
		x := &inspection{Checker: &Checker{truth: &truth.Truth{Hosts: hosts}}, view: &view{document: d}, families: d.families()}
		if known := x.ignoredPendingEdit(c.misplaced) != nil; known != c.known {
			t.Errorf("%s: known defect is %v, want %v", c.name, known, c.known)
		}
	}
}

func TestWaitKeepsWhatCannotHaveChanged(t *testing.T) {
	_, add := twoParagraphs()
	add("type", 1, "X")
	same, other := add("type", 1, "Y"), add("type", 2, "Z")
	same.endWait(true)
	other.endWait(true)
	if same.known || !other.known {
		t.Errorf("positions known behind typing: %v in the same block and %v in another, want only the latter", same.known, other.known)
	}

	container, leaf, atOnce := add("delete", 3, ""), add("delete", 1, ""), add("delete", 3, "")
	container.endWait(false)
	leaf.endWait(false)
	if container.mayDeleteMoved() {
		t.Error("a deletion is excused although nobody has moved a block")
	}
	add("move", 2, "")
	if !container.mayDeleteMoved() || leaf.mayDeleteMoved() || atOnce.mayDeleteMoved() {
		t.Error("a move must excuse the deletion of a container that waited, and no other")
	}
}
