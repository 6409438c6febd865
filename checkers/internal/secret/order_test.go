package secret

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// TestOrderOfAnUnseenOperation checks that an operation that no replica has follows only the earlier ones of its own process.
func TestOrderOfAnUnseenOperation(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*model.Request, *model.Operation)
		want   bool
	}{
		"signed later":    {func(*model.Request, *model.Operation) {}, true},
		"signed earlier":  {func(_ *model.Request, o *model.Operation) { o.At = 0 }, false},
		"by another host": {func(r *model.Request, _ *model.Operation) { r.Host++ }, false},
		"after a restart": {func(r *model.Request, _ *model.Operation) { r.Life++ }, false},
	} {
		removal, addition := &model.Request{}, &model.Request{}
		unseen := &model.Operation{Index: -1, At: 2 * time.Second}
		c.change(addition, unseen)
		removal.Operations, addition.Operations = []*model.Operation{{At: time.Second}}, []*model.Operation{unseen}
		x := &order{}
		if got := x.Precedes(removal, addition); got != c.want {
			t.Errorf("%s: want %t, got %t", name, c.want, got)
		}
	}
}
