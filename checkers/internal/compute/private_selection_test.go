package compute

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Ann and then Bob publish terms on one device.
func TestASharedDeviceWorksForTheUserOfTheKnownTerms(t *testing.T) {
	desk, ann, bob := decode.Key{1}, decode.Key{2}, decode.Key{3}
	c := &candidate{}
	for i, user := range []decode.Key{ann, bob} {
		c.termsOps = append(c.termsOps, &model.Operation{Number: i, Honest: true, Signer: user, Chain: decode.ChainID{Device: desk}})
	}
	v, requester := &privateTasks{}, &taskHost{}
	for _, o := range c.termsOps {
		requester.applied.Add(o.Number)
		if got := v.userOf(desk, c.termsKnownTo(requester)); got != o.Signer {
			t.Errorf("after terms %d: want user %d, got %d", o.Number, o.Signer[0], got[0])
		}
	}
}
