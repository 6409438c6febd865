package authz_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestDeniedEditOfEarlierVersion has a guest become a member. Only a version from before the grant excuses a denial.
func TestDeniedEditOfEarlierVersion(t *testing.T) {
	for _, followsGrant := range []bool{false, true} {
		s := checktest.New(t, checkers.All, nil)
		_, version := s.Document()
		grant := s.Say(1, "grant", "rights.grant", optest.Grant(model.RoleMember, s.Signers[4]))
		if followsGrant {
			version = grant
		}
		s.Sample()
		request := s.Ask(5, map[string]any{"do": "edit_text", "version": [][]byte{version.ID[:]}})
		s.Reply(5, request, step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
		v := s.Finish()["policy"]
		if failed := v.Outcome == sim.Fail; failed != followsGrant {
			t.Errorf("the version follows the grant: %t; got %v: %s", followsGrant, v.Outcome, v.Why)
		}
	}
}
