package taskapi

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// OffersModule returns the module through which the page reads the user's consent and terms.
func OffersModule() module.Module {
	m := module.Stateless("offers", module.Handlers[Host]{"compute_status": computeStatus})
	m.MinProtocol = wire.V5
	return m
}

func computeStatus(h Host, r module.Request) error {
	var f struct{ codec.Header }
	err := r.Decode(&f)
	if err != nil {
		return err
	}
	h.Show(r.ID, h.Tasks().Offers(r.Log))
	return nil
}
