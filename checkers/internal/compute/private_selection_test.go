package compute

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Ann and then Bob publish terms on one device.
func TestASharedDeviceWorksForTheUserOfTheKnownTerms(t *testing.T) {
	desk, ann, bob := decode.Key{1}, decode.Key{2}, decode.Key{3}
	c := &candidate{}
	for i, user := range []decode.Key{ann, bob} {
		c.termsOps = append(c.termsOps, &model.Operation{Number: i, Honest: true, Signer: user, Chain: decode.ChainID{Device: desk}})
	}
	v, history := &privateTasks{}, model.NewHistory(&truth.Truth{Hosts: make([]truth.Host, 1)}, model.Vocabulary{})
	for _, o := range c.termsOps {
		history.Ops[o.ID] = o
		history.Record(&sim.Event{Host: 1, Index: o.Number, Kind: sim.OnNote, Effect: &step.Note{Kind: step.NoteApplied, Op: o.ID}})
		if got := v.userOf(desk, c.termsKnownTo(history, 1)); got != o.Signer {
			t.Errorf("after terms %d: want user %d, got %d", o.Number, o.Signer[0], got[0])
		}
	}
}
