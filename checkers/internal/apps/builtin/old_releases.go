package builtin

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// offersLink reports whether a request is a delegation to linked devices, as its host's release reads it.
func offersLink(h *model.History, r *model.Request) bool {
	return r.OffersLink() && truth.GapIn(h.Truth.Host(r.Host), r.Life, truth.IgnoresDeviceField) == nil
}
