package sessionapi

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// RefreshHost is what refresh_views needs from the node.
type RefreshHost interface {
	module.Replier
	// RefreshViews sends each subscription what has changed.
	RefreshViews()
}

// RefreshModule returns the module with refresh_views. Its reply tells a client that its subscriptions include all of its accepted
// writes, which would otherwise take reading a whole view.
func RefreshModule() module.Module {
	m := module.Stateless("refresh", module.Handlers[RefreshHost]{"refresh_views": refreshViews})
	m.MinProtocol = wire.V5
	return m
}

func refreshViews(h RefreshHost, r module.Request) error {
	err := r.Decode(&struct{ codec.Header }{})
	if err != nil {
		return err
	}
	h.RefreshViews()
	h.Show(r.ID, struct{}{})
	return nil
}
