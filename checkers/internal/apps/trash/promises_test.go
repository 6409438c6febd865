package trash

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func TestOnlyAnEarlierOwnAcceptanceChangesTheTrash(t *testing.T) {
	own, other := decode.Key{1}, decode.Key{2}
	x := listing{Request: &model.Request{Identity: own}, at: 2 * time.Second}
	for _, c := range []struct {
		name   string
		signer decode.Key
		at     time.Duration
		want   bool
	}{
		{"its own, earlier", own, time.Second, true},
		{"its own, later", own, 3 * time.Second, false},
		{"another key's", other, time.Second, false},
	} {
		acceptance := &model.Operation{Kind: model.AcceptKind, Signer: c.signer, At: c.at}
		if got := x.followsAcceptance([]*model.Operation{acceptance}); got != c.want {
			t.Errorf("%s: want %t, got %t", c.name, c.want, got)
		}
	}
}
