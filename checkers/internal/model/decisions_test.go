package model

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestLateDenial denies a request as not-signed-in, a millisecond after it arrived.
func TestLateDenial(t *testing.T) {
	for _, c := range []struct{ committing, view, otherUser, waited, abandoned bool }{
		{committing: true, otherUser: true, waited: true, abandoned: true},
		{committing: true, waited: true},
		{committing: true, view: true, otherUser: true},
		{otherUser: true},
	} {
		h := NewHistory(&truth.Truth{}, Vocabulary{})
		if c.committing {
			h.noteSigned(&sim.Event{Host: 1}, &Operation{})
		}
		r := &Request{Traits: RequestTraits{ReadOnly: c.view}, DenialCode: step.DenyNotSignedIn}
		h.noteArrival(&sim.Event{Host: 1}, r)
		if c.otherUser {
			h.beginSession(&sim.Event{Host: 1}, decode.Key{1}, nil)
		}
		h.noteFirstReply(&sim.Event{Host: 1, Key: sim.Key{At: time.Millisecond}}, r)
		if waited := r.AsDecided().At > 0; waited != c.waited || r.Abandoned != c.abandoned {
			t.Errorf("%+v: got waited %v and abandoned %v", c, waited, r.Abandoned)
		}
	}
}
