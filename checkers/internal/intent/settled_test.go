package intent

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// unsettleAll makes the next view be checked from the edits alone.
func unsettleAll(d *document) {
	for _, c := range d.characters {
		c.settled = settledToken{}
	}
	for b := range d.latest {
		d.unsettle(b)
	}
}

// playFaultyNode plays random edits, and views in which characters sometimes move or repeat. It calls beforeView for each view.
func playFaultyNode(seed uint64, beforeView func(*document)) *editing {
	r, s := rand.New(rand.NewPCG(seed, 0)), newEditing()
	ids, texts := []id{createdBy(1)}, [][]rune{nil}
	var open []*request
	for i := range 60 {
		h, k := sim.HostID(1+r.IntN(2)), r.IntN(len(ids))
		var blocks []apps.Object
		for n, b := range ids {
			blocks = append(blocks, s.paragraph(b, string(texts[n])))
		}
		beforeView(s.documents[0])
		s.show(h, blocks...)
		at, token := r.IntN(len(texts[k])+1), rune(0x20000+i-r.IntN(20)/19*5)
		fields := apps.Object{"do": "apply_block_op", "op": "type", "block": ids[k][:], "at": at}
		switch choice := r.IntN(40); {
		case choice < 20:
			fields["text"] = string(token)
			texts[k] = slices.Insert(texts[k], at, token)
		case choice < 28:
			fields["op"] = "insert"
			fields["content"] = `{"text":"` + string(token) + `"}`
			ids = append(ids, createdBy(s.requests+1))
			texts = append(texts, []rune{token})
		case choice < 32:
			fields["op"] = "split"
			ids = append(ids, createdBy(s.requests+1))
			texts = append(texts, slices.Clone(texts[k][at:]))
			texts[k] = texts[k][:at]
		case choice == 32:
			fields["op"] = "merge"
		case choice == 33:
			fields["do"] = "undo_edit"
		case choice < 37:
			slices.Reverse(texts[k])
		default:
			texts[k] = slices.Concat(texts[k], texts[r.IntN(len(texts))])
		}
		open = slices.DeleteFunc(append(open, s.ask(h, fields)), func(asked *request) bool {
			choice := r.IntN(12)
			if choice < 8 {
				s.accept(asked)
			} else if choice == 8 {
				s.answer(asked, step.Denied, apps.Object{})
			}
			return choice <= 8
		})
	}
	return s
}

func TestSettledAnswersEqualFreshOnes(t *testing.T) {
	settled := 0
	for seed := range uint64(15) {
		got, want := playFaultyNode(seed, func(*document) {}), playFaultyNode(seed, unsettleAll)
		if !reflect.DeepEqual(got.props, want.props) {
			t.Errorf("seed %d: the counts of checks differ", seed)
		}
		if !slices.EqualFunc(got.findings, want.findings, func(a, b finding) bool { return a.what == b.what }) {
			t.Errorf("seed %d: the %d findings differ from the %d fresh ones", seed, len(got.findings), len(want.findings))
		}
		for _, c := range got.documents[0].inView {
			if c.isAtHome() {
				settled++
			}
		}
	}
	if settled < 100 {
		t.Errorf("only %d tokens were settled", settled)
	}
}
