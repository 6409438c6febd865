package intent

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func familiesFromScratch(d *document) *families {
	f := newFamilies(nil)
	for _, e := range d.edits {
		switch {
		case e.denied:
		case e.op == "merge" && e.into != id{}:
			f.join(e.block, e.into)
		case e.op == "merge", e.acceptedAt == 0 && (e.op == "split" || d.placeholders[e.block]):
			f.unknown = f.unknown || e.mayCount()
		}
	}
	for _, b := range d.blocks {
		creator := d.creator(b)
		if creator != nil && (creator.op == "split" || d.placeholders[creator.block] && holdsText(d.kinds[b])) {
			f.join(b, creator.block)
		}
	}
	return f
}

func checkBlocksAgainstScans(t *testing.T, d *document) {
	got, want := d.families(), familiesFromScratch(d)
	if got.unknown != want.unknown {
		t.Fatalf("families are unknown: %v, want %v", got.unknown, want.unknown)
	}
	for _, b := range d.blocks {
		if !got.related(b, want.of(b)) || !want.related(b, got.of(b)) {
			t.Fatalf("block %d has another family from scratch", b[0])
		}
		changed := d.creator(b) == nil || !d.creator(b).inserts() || slices.ContainsFunc(d.edits, func(e *edit) bool {
			mergesInto := e.op == "merge" && (e.into == b || e.into == id{})
			return e.changesText() && (e.block == b || mergesInto) && e.mayCount()
		})
		if d.mayHaveChanged(b, (*edit).mayCount) != changed {
			t.Fatalf("block %d may have changed: %v, want %v", b[0], !changed, changed)
		}
	}
}

// checkPairsAreListed also counts the pairs of each kind.
func checkPairsAreListed(t *testing.T, d *document, pairs map[string]int) {
	for i, a := range d.edits {
		for _, b := range d.edits[:i] {
			var listed []*edit
			switch {
			case a.op != b.op:
				continue
			case a.op == "split" && a.known && b.known && gap{a.left, a.right} == gap{b.left, b.right}:
				listed = d.splits.edits
			case a.mayBeRepeated() && b.mayBeRepeated() && a.repeats(b):
				listed = d.repetitions.edits
			case a.proposal != nil && b.proposal != nil && len(a.removed) > 0 && slices.Equal(a.removed, b.removed):
				listed = d.replacements.edits
			default:
				continue
			}
			pairs[a.op]++
			if !slices.Contains(listed, a) || !slices.Contains(listed, b) {
				t.Fatalf("requests %d and %d make the same %s, but are not both listed", b.number, a.number, a.op)
			}
		}
	}
}

// TestIndexesEqualScans plays concurrent edits that wait, are denied, or are shown before they are accepted.
func TestIndexesEqualScans(t *testing.T) {
	pairs := map[string]int{}
	for seed := range uint64(40) {
		r, s := rand.New(rand.NewPCG(seed, 0)), newEditing()
		blocks := []apps.Object{s.paragraph(createdBy(1), "abc")}
		var open []*request
		for range 30 {
			h, b := sim.HostID(1+r.IntN(2)), blocks[r.IntN(len(blocks))*r.IntN(2)]
			b["placeholder"] = r.IntN(6) == 0
			s.show(h, blocks...)
			do := []string{"apply_block_op", "apply_block_op", "suggest_block_op"}[r.IntN(3)]
			op := []string{"type", "type", "split", "merge", "insert", "wrap"}[r.IntN(6)]
			open = append(open, s.ask(h, apps.Object{"do": do, "op": op, "block": b["block"], "at": r.IntN(2), "length": 1}))
			if op == "split" || op == "insert" && r.IntN(2) == 0 {
				blocks = append(blocks, s.paragraph(createdBy(s.requests), "def"))
			}
			open = slices.DeleteFunc(open, func(asked *request) bool {
				choice := r.IntN(10)
				switch {
				case choice < 6:
					s.accept(asked)
				case choice == 6:
					s.answer(asked, step.Denied, apps.Object{})
				case choice == 7:
					asked.endWait(r.IntN(2) == 0)
				}
				return choice <= 6
			})
			checkBlocksAgainstScans(t, s.documents[0])
		}
		checkPairsAreListed(t, s.documents[0], pairs)
	}
	if len(pairs) < 4 {
		t.Errorf("the histories have only the pairs %v", pairs)
	}
}
