package authz_test

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
)

// TestTimekeeping has host 1, the only timekeeper, grant a role that ends at 5 s, and attest one time at 6 s.
func TestTimekeeping(t *testing.T) {
	timekeeper := optest.NewSigner("olga").ID()
	for _, c := range []struct {
		attestedMS uint64
		property   string // that is violated; empty for none
	}{{6000, ""}, {4000, "policy/grant-expiry"}, {9000, "policy/truthful-time"}} {
		s := checktest.NewWithGenesis(t, checkers.All, map[int]any{5: [][]byte{timekeeper[:]}}, nil)
		grant := optest.Grant(model.RoleMember, s.Signers[4])
		grant[2] = []any{5000, 0, []any{}}
		s.Say(1, "grant", "rights.grant", grant)
		s.Now = 6 * time.Second
		s.Publish(1, 0, s.Signers[0].Write(s.Space, model.TimeKind, map[int]any{0: c.attestedMS}, nil, s.Heads...))
		v, got := s.Finish()["policy"], ""
		for _, violation := range v.Violations {
			got += violation.Property
		}
		if got != c.property {
			t.Errorf("attested %d ms: got %v: %s, want %q", c.attestedMS, v.Outcome, v.Why, c.property)
		}
	}
}
