package rights

import (
	"errors"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestPendingWritesCount: what is on its way to the disk has spent the quota already, so that a node signs nothing which it would refuse.
func TestPendingWritesCount(t *testing.T) {
	g := newStage()
	g.found("ann owner\ncat member", op.Charter{Quota: 500})
	cat, d := g.player("cat"), g.draft("write", nil, "")
	for i, want := range []bool{true, true, false} {
		may := cat.rights.May(cat.log, cat.Identity(), &d, cat.journal.Pending(cat.log))
		_, err := cat.journal.Author(cat.log.ID, &d, uint64(i), 0, new(step.Effects))
		var refusal *op.Refusal
		if refused := errors.As(err, &refusal) && refusal.Reason == step.RefuseRights; may != want || refused == want {
			t.Errorf("write %d: may is %v, and signing gives %v", i, may, err)
		}
	}
}
