package authz

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func TestOnlyAnAppointmentOfTheSameUserExplainsADenial(t *testing.T) {
	ann, bob := decode.Key{1}, decode.Key{2}
	for _, c := range []struct {
		user decode.Key
		role int
		want bool
	}{{ann, model.RoleOwner, true}, {ann, model.RoleAdmin, false}, {bob, model.RoleOwner, false}} {
		first, second := &model.Request{}, &model.Request{}
		first.Role, first.Named, second.Named = c.role, []decode.Key{c.user}, []decode.Key{ann}
		if got := changeOf(&model.Operation{Kind: "rights.grant"}, first).mayForbid(second); got != c.want {
			t.Errorf("a pending grant of role %d to user %d: want %v, got %v", c.role, c.user[0], c.want, got)
		}
	}
}
