// Package computeapi routes the requests of the compute layer: consent to compute for others, and task submission.
package computeapi

import (
	"github.com/lifegraph-os/lgos-sim/node/compute"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Host is what the module needs from the node.
type Host interface {
	Compute() *compute.Compute
	Effects() *step.Effects
	// PersistConsent records on disk in which spaces the user has withdrawn consent.
	PersistConsent()
}

// Module returns the module.
func Module() module.Module {
	return module.Stateless("compute", module.Handlers[Host]{"consent": forward, "submit_task": forward})
}

func forward(h Host, r module.Request) error {
	err := h.Compute().Request(r.Log, r.Name, r.Body, r.ID, h.Effects())
	h.PersistConsent() // after the commit of the operation that announces the change
	return err
}
