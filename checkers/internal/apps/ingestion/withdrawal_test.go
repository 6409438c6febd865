package ingestion

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func TestImagesAreNotLostWithoutACause(t *testing.T) {
	written := &model.Operation{ID: decode.Key{1}, Kind: kind, Space: &model.Space{}}
	o := &oracle{History: &model.History{Ops: map[decode.Key]*model.Operation{written.ID: written}}}
	x := &ingestion{Request: &model.Request{}}
	x.Operations = []*model.Operation{written}
	if o.mayBeWithdrawn(x) {
		t.Error("a document that nobody deleted or invalidated may lose its images")
	}
	written.Index = -1 // not known to be admissible
	if !o.mayBeWithdrawn(x) {
		t.Error("a doubt about its effect does not explain the loss")
	}
}
