package authz

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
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
