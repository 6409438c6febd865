package builtin

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// offersLink reports whether a request is a delegation to linked devices, as its host's release reads it.
func offersLink(h *model.History, r *model.Request) bool {
	return r.OffersLink() && truth.GapIn(h.Truth.Host(r.Host), r.Life, truth.IgnoresDeviceField) == nil
}

// checksInputs reports whether the release of a request's host checks the input of a private task.
func checksInputs(h *model.History, r *model.Request) bool {
	return truth.GapIn(h.Truth.Host(r.Host), r.Life, truth.AcceptsInvalidInputs) == nil
}
