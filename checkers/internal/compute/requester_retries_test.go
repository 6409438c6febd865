package compute

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func TestOnlyAUserWhoCannotWriteDelaysAnAcceptance(t *testing.T) {
	signer, writer, spent := decode.Key{1}, decode.Key{2}, decode.Key{3}
	var requests []*model.Request
	for i, user := range []decode.Key{writer, spent, signer} {
		r := &model.Request{RequestID: model.RequestID{Host: 1}}
		r.Kind, r.At, r.Identity = "sign_in", time.Duration(i+1)*time.Second, user
		requests = append(requests, r)
	}
	mayWrite := func(user decode.Key) bool { return user == writer }
	for second, want := range []bool{false, false, true, false} {
		at := time.Duration(second) * time.Second
		if got := waitedForWriter(requests, &model.Operation{Host: 1, Signer: signer}, at, mayWrite); got != want {
			t.Errorf("a quorum at %v: want %v, got %v", at, want, got)
		}
	}
}
