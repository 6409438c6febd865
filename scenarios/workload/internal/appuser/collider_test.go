package appuser

import (
	"math/rand/v2"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

func TestColliderWithoutRequestsMakesNoMove(t *testing.T) {
	c := NewCollider(ColliderConfig{Release: wire.V5, Apps: []string{"finality"}})
	if len(c.rows) > 0 {
		t.Fatalf("release 5 has %d such requests, want none", len(c.rows))
	}
	c.Move(nil, rand.New(rand.NewPCG(1, 1))) // any move would use the session
}
