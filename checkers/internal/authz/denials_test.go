package authz

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestRolesDecideAllChangesButSuccession(t *testing.T) {
	for _, c := range []struct {
		kind string
		role int
		want bool
	}{
		{"demote", model.RoleAdmin, false}, {"demote", model.RoleMember, true},
		{"grant", model.RoleOwner, false}, {"grant", model.RoleAdmin, true}, {"revoke", 0, true},
	} {
		r := &model.Request{}
		r.Kind, r.Role = c.kind, c.role
		if got := isDecidedByRoles(r); got != c.want {
			t.Errorf("%s with role %d: want %t, got %t", c.kind, c.role, c.want, got)
		}
	}
}

func TestOnlyAPendingOwnLeavingExplainsADenial(t *testing.T) {
	ann, bob := decode.Key{1}, decode.Key{2}
	denied := &model.Request{Identity: ann, At: 2 * time.Second}
	for name, c := range map[string]struct {
		change func(*model.Request)
		want   bool
	}{
		"refused later":         {func(*model.Request) {}, true},
		"refused before":        {func(r *model.Request) { r.RepliedAt = time.Second }, false},
		"of another user":       {func(r *model.Request) { r.Named = []decode.Key{bob} }, false},
		"through another host":  {func(r *model.Request) { r.Host++ }, false},
		"before a restart":      {func(r *model.Request) { r.Life++ }, false},
		"of a delegation alone": {func(r *model.Request) { r.Kind = "recall" }, false},
	} {
		leaving := &model.Request{Kind: "revoke", Named: []decode.Key{ann}, FirstStatus: step.Denied, RepliedAt: 3 * time.Second}
		c.change(leaving)
		if got := isLeavingDuring(leaving, denied); got != c.want {
			t.Errorf("%s: want %t, got %t", name, c.want, got)
		}
	}
}
